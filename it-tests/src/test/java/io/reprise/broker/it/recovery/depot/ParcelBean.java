package io.reprise.broker.it.recovery.depot;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.MessageListener;

/** Counts and records a parcel, and sends a receipt. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "parcels"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class ParcelBean extends DepotBean implements MessageListener {
    @Inject
    @JMSConnectionFactory("java:/jms/RepriseJmsXA")
    JMSContext jms;

    @Override
    void process(String text) {
        database.find(Stock.class, 1).parcels++;
        database.persist(Event.of(text));
        jms.createProducer().send(jms.createQueue("receipts"), text);
    }
}
