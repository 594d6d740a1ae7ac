package io.reprise.broker.it.recovery.depot;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.MessageListener;
import java.util.Map;

/** Counts a parcel in the {@link RunningTotal}, and sends a map whose order differs from one JVM to the next. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "parcels"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class TotalBean extends DepotBean implements MessageListener {
    @Inject
    RunningTotal total;

    @Inject
    @JMSConnectionFactory("java:/jms/RepriseJmsXA")
    JMSContext jms;

    @Override
    void process(String text) {
        jms.createProducer()
                .send(
                        jms.createQueue("receipts"),
                        Map.of("total", total.add(), "größe", 1.5, "paid", true, "by", "van", text, text));
    }
}
