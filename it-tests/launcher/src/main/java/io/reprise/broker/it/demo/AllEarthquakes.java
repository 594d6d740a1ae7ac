package io.reprise.broker.it.demo;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** Receives every event. */
@JMSDestinationDefinition(
        name = AllEarthquakes.JNDI_NAME,
        interfaceName = "jakarta.jms.Queue",
        destinationName = AllEarthquakes.QUEUE)
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = AllEarthquakes.JNDI_NAME),
            // One session keeps the order. The standard has no property for this; Artemis uses the same one.
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1"),
            // The next event need not wait until this one's acknowledgement is on disk.
            @ActivationConfigProperty(propertyName = "maxUnconfirmedMessages", propertyValue = "256")
        })
public class AllEarthquakes implements MessageListener {

    public static final String QUEUE = "earthquakes-all";
    static final String JNDI_NAME = "java:app/jms/" + QUEUE;

    @Inject
    private Receipts receipts;

    @Override
    public void onMessage(Message message) {
        receipts.recordOnCommit(QUEUE, message);
    }
}
