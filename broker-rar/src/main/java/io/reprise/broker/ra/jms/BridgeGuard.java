package io.reprise.broker.ra.jms;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.artemis.EmbeddedArtemis;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Protects the source of one of WildFly's JMS bridges that sends through a session. When a send is refused, the bridge rolls its batch back
 * and repeats it at once, which would soon use up the messages' delivery attempts. Used by one thread at a time.
 */
final class BridgeGuard {
    private static final System.Logger LOG = SafeLogger.of(BridgeGuard.class);
    private static final String BRIDGE = "org.apache.activemq.artemis.jms.bridge.impl.JMSBridgeImpl";
    private static final int MAX_CALL_DEPTH = 16;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final EmbeddedArtemis artemis;
    private String source = "";
    private int lastDeliveryCount = 1;

    private BridgeGuard(EmbeddedArtemis artemis) {
        this.artemis = artemis;
    }

    /** Returns null unless a bridge is calling. */
    static @Nullable BridgeGuard ofCaller() {
        boolean bridge = StackWalker.getInstance()
                .walk(frames -> frames.limit(MAX_CALL_DEPTH)
                        .anyMatch(frame -> frame.getClassName().equals(BRIDGE)));
        return bridge ? EmbeddedArtemis.find().map(BridgeGuard::new).orElse(null) : null;
    }

    /** Call it before anything that can refuse the message. Waits if the message begins a repeated batch. */
    void beforeSend(Message message) throws JMSException {
        if (message.getJMSDestination() instanceof Queue queue
                && !queue.getQueueName().equals(source)) {
            source = queue.getQueueName();
            try {
                artemis.suspendDeliveryLimit(source);
            } catch (IllegalStateException e) {
                LOG.log(System.Logger.Level.WARNING, "A refused send will use up a delivery attempt on " + source, e);
            }
        }
        int deliveryCount = message.getObjectProperty("JMSXDeliveryCount") instanceof Integer count ? count : 1;
        if (deliveryCount > lastDeliveryCount) {
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
        lastDeliveryCount = deliveryCount;
    }
}
