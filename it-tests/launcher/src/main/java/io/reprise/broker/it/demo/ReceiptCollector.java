package io.reprise.broker.it.demo;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Collects the receipts of all nodes on the one that runs the demonstration. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "destination", propertyValue = ClusterReceipts.QUEUE),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class ReceiptCollector implements MessageListener {
    /** Filters out a receipt that a failover redelivers. An earthquake processed twice has two receipts, so it still counts twice. */
    private static final Set<String> COLLECTED = ConcurrentHashMap.newKeySet();

    @Inject
    private Receipts receipts;

    @Override
    public void onMessage(Message message) {
        try {
            if (COLLECTED.add(message.getJMSMessageID())) {
                receipts.add(ClusterReceipts.decode(message));
            }
        } catch (JMSException unreadable) {
            throw new IllegalStateException(unreadable);
        }
    }
}
