package io.reprise.broker.it.console;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Books in order and without a delivery limit, so one message that always fails blocks its queue. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "bookings"),
            @ActivationConfigProperty(propertyName = "subscriptions", propertyValue = "bookings/>"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "maxSession", propertyValue = "1")
        })
public class BookingBean implements MessageListener {
    /** Keeps the poison message in flight nearly all the time, without a busy loop. */
    private static final Duration FAILING_STATEMENT = Duration.ofMillis(200);

    @Override
    public void onMessage(jakarta.jms.Message message) {
        try {
            if (message.getBody(String.class).contains("closed")) {
                LockSupport.parkNanos(FAILING_STATEMENT.toNanos());
                throw new RuntimeException("Could not book", new SQLException("Account 4711 is closed"));
            }
        } catch (JMSException unreadable) {
            throw new IllegalArgumentException(unreadable);
        }
    }
}
