package io.reprise.broker.it.trace;

import static java.util.Objects.requireNonNull;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Forwards the received message. The text {@code fail} makes it throw, then roll back, and then fail at the commit. */
@MessageDriven(activationConfig = {@ActivationConfigProperty(propertyName = "destination", propertyValue = "orders")})
public class BookingBean implements MessageListener {
    private static final AtomicInteger ATTEMPTS = new AtomicInteger();

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private @Nullable ConnectionFactory factory;

    @Resource
    private @Nullable MessageDrivenContext container;

    @Override
    public void onMessage(Message message) {
        try (JMSContext context = requireNonNull(factory).createContext()) {
            int attempt = message.getBody(String.class).equals("fail") ? ATTEMPTS.incrementAndGet() : 0;
            if (attempt == 1) {
                throw new IllegalStateException("The ledger is offline");
            } else if (attempt == 2) {
                requireNonNull(container).setRollbackOnly();
            } else if (attempt == 3) {
                context.createProducer().send(context.createQueue("closed"), message);
            } else {
                context.createProducer().send(context.createQueue("booked"), message);
            }
        } catch (JMSException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
