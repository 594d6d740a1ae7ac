package io.reprise.broker.it.recovery.depot;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.MessageListener;

/** Stores an invoice, and sends its generated key to the {@link PaymentBean}. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "invoices"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class InvoiceBean extends DepotBean implements MessageListener {
    @Inject
    @JMSConnectionFactory("java:/jms/RepriseJmsXA")
    JMSContext jms;

    @Override
    void process(String text) {
        Invoice invoice = new Invoice();
        invoice.customer = text;
        database.persist(invoice);
        database.flush();
        jms.createProducer().send(jms.createQueue("payments"), invoice.id + " " + text);
    }
}
