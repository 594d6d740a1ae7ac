package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The base of the beans whose behaviour depends on the server's address settings. */
public abstract class ConfiguredBean {
    private static final long[] DELAYS_MILLIS = {0, 100, 300, 400};
    private static final Map<String, Long> LAST_FAILURES = new ConcurrentHashMap<>();

    @Resource
    MessageDrivenContext context;

    abstract void handle(Message message, String text, int attempt) throws JMSException;

    public void onMessage(Message message) {
        try {
            handle(message, message.getBody(String.class), message.getIntProperty("JMSXDeliveryCount"));
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    /** Records the attempt, and whether it came earlier than its delay allows. */
    void fail(String text, int attempt) {
        long now = System.currentTimeMillis();
        long waitedMillis = now - Objects.requireNonNullElse(LAST_FAILURES.put(text, now), 0L);
        Received.add(text + " attempt " + attempt
                + (waitedMillis < DELAYS_MILLIS[Math.min(attempt, DELAYS_MILLIS.length) - 1] ? " too early" : ""));
        context.setRollbackOnly();
    }
}
