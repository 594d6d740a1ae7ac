package io.reprise.broker.it.portable.app;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/** Records each message of a group, and whether it ran alone and in its turn. It has the default 15 sessions. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "java:/queue/steps"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
public class GroupBean implements MessageListener {
    private static final Set<String> RUNNING = ConcurrentHashMap.newKeySet();
    private static final Map<String, Integer> HANDLED = new ConcurrentHashMap<>();

    @Override
    public void onMessage(Message message) {
        try {
            String group = message.getStringProperty("JMSXGroupID");
            boolean alone = RUNNING.add(group);
            LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(10_000_000)); // work of varying length
            boolean inTurn = HANDLED.merge(group, 1, Integer::sum) == message.getIntProperty("step");
            RUNNING.remove(group);
            Received.add(message.getBody(String.class) + (alone && inTurn ? " in order" : " out of order"));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
