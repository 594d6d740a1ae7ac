package io.reprise.broker.it.continuity;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Records each bean's deliveries in order, and decides which of them are rolled back. Runs in the server. */
public final class DeliveryRecorder {
    private static final Map<String, Queue<String>> LINES = new ConcurrentHashMap<>();

    private DeliveryRecorder() {}

    /**
     * Records {@code <id> <publisher>:<number> <count> <rolled back>}, and returns whether the transaction must roll
     * back. One delivery in eight does, at most twice per message.
     */
    static boolean record(String bean, Message message) {
        try {
            String id = message.getStringProperty("JMS_Reprise_ReplicationGroupMsgId");
            int count = message.getIntProperty("JMSXDeliveryCount");
            boolean rollsBack = count < 3 && Math.floorMod((id + count).hashCode() * 31, 8) == 0;
            LINES.computeIfAbsent(bean, unused -> new ConcurrentLinkedQueue<>())
                    .add(id + " " + ((TextMessage) message).getText() + " " + count + " " + rollsBack);
            return rollsBack;
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    static List<String> lines(String bean) {
        return List.copyOf(LINES.getOrDefault(bean, new ConcurrentLinkedQueue<>()));
    }
}
