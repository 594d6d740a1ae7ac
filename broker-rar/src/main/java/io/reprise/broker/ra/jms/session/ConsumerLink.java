package io.reprise.broker.ra.jms.session;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.consumer.SynchronousReceiver;
import io.reprise.broker.model.spi.consumer.WaitPolicy;
import io.reprise.broker.ra.jms.session.ClientDelivery.State;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.qpid.jms.meta.JmsConsumerInfo;
import org.jspecify.annotations.Nullable;

/**
 * One consumer of a client: its flow, its line of delivery, and what of it is not settled. Closed by its client it presents nothing
 * more, but what it presented can still be settled; the line ends with the last of that. Thread-safe; receiving is one thread's.
 */
public final class ConsumerLink {
    /** How long one wait in the engine lasts at most; a receive without limit waits again. */
    private static final Duration LONG_WAIT = Duration.ofHours(1);

    /** How long a receive that doesn't wait waits for what has just failed, which is there again once that is on disk. */
    private static final Duration RETURN_WAIT = Duration.ofSeconds(1);

    private final JmsConsumerInfo info;
    private final ConsumerFlow flow;
    private final ConsumerSession line;
    private final SynchronousReceiver synchronous;
    private final ConnectionResources resources;
    private final Runnable unbind;
    private final Set<ClientDelivery> unsettled = new LinkedHashSet<>();
    private boolean closing;
    private int receiving;
    private volatile boolean failed;

    public ConsumerLink(JmsConsumerInfo info, ConsumerFlow flow, ConnectionResources resources) {
        this.info = info;
        this.flow = flow;
        this.line = flow.openSession();
        this.synchronous = new SynchronousReceiver(line);
        this.resources = resources;
        this.unbind = unbinding(flow, line);
        resources.addIfLeaked(unbind);
    }

    private static Runnable unbinding(ConsumerFlow flow, ConsumerSession line) {
        return () -> {
            flow.close();
            line.close();
        };
    }

    public JmsConsumerInfo info() {
        return info;
    }

    CreditReceiver openReceiver(DeliverySettler vpn, Executor executor, ConsumerHandler handler) {
        return CreditReceiver.of(vpn, flow, line, executor, handler, WaitPolicy.NONE);
    }

    /**
     * The next message, buffered.
     *
     * @param timeoutMillis negative: waits until there is one; 0: doesn't wait
     * @return null if none came in time, the consumer was closed or the thread interrupted
     * @throws JMSException if the broker has ended the flow
     */
    @Nullable
    ClientDelivery receive(long timeoutMillis) throws JMSException {
        ClientDelivery next = buffered(() -> await(timeoutMillis));
        if (next == null) {
            requireAlive();
        }
        return next;
    }

    /** The engine session stays open meanwhile: closing it would count a message that the application has not seen. */
    @Nullable
    ClientDelivery buffered(Supplier<@Nullable Delivery> source) {
        synchronized (this) {
            receiving++;
        }
        try {
            Delivery delivery = source.get();
            return delivery == null ? null : buffer(delivery);
        } finally {
            synchronized (this) {
                receiving--;
            }
            endIfSettled();
        }
    }

    private @Nullable Delivery await(long timeoutMillis) {
        boolean returning = failed;
        failed = false;
        if (timeoutMillis == 0) {
            Delivery returned = returning ? synchronous.receive(RETURN_WAIT) : null;
            return returned != null ? returned : synchronous.receiveNow();
        }
        if (timeoutMillis > 0) {
            return synchronous.receive(Duration.ofMillis(timeoutMillis));
        }
        Delivery delivery;
        do {
            delivery = synchronous.receive(LONG_WAIT);
        } while (delivery == null && isWaiting());
        return delivery;
    }

    private boolean isWaiting() {
        return !isClosing() && flow.end().isEmpty() && !Thread.currentThread().isInterrupted();
    }

    void requireAlive() throws JMSException {
        if (flow.end().isPresent() && !isClosing()) {
            throw new jakarta.jms.IllegalStateException("consumer of " + info.getDestination()
                    + " was ended by the broker: " + flow.end().orElseThrow().reason());
        }
    }

    /** A message that comes while the client closes goes back unseen. */
    private synchronized @Nullable ClientDelivery buffer(Delivery delivery) {
        if (closing) {
            line.apply(delivery, DeliveryAction.RELEASE);
            return null;
        }
        ClientDelivery result = new ClientDelivery(this, delivery);
        unsettled.add(result);
        return result;
    }

    synchronized boolean isClosing() {
        return closing;
    }

    synchronized boolean hasBuffered() {
        return unsettled.stream().anyMatch(delivery -> delivery.is(State.BUFFERED));
    }

    /** What the application hasn't seen goes back uncounted. */
    void releaseBuffered() {
        take(delivery -> delivery.is(State.BUFFERED)).forEach(ClientDelivery::takeBack);
    }

    /** Ends it for its client: nothing more is presented. */
    public void close() {
        synchronized (this) {
            if (closing) {
                return;
            }
            closing = true;
        }
        flow.close();
        releaseBuffered();
        endIfSettled();
    }

    /** The attempt at a delivery failed: it returns counted. */
    void fail(ClientDelivery delivery) {
        failed = true;
        line.apply(delivery.delivery(), DeliveryAction.FAIL);
        settled(delivery);
    }

    /** It returns uncounted. */
    void release(ClientDelivery delivery) {
        line.apply(delivery.delivery(), DeliveryAction.RELEASE);
        settled(delivery);
    }

    void settled(ClientDelivery delivery) {
        synchronized (this) {
            unsettled.remove(delivery);
        }
        endIfSettled();
    }

    private void endIfSettled() {
        boolean ended;
        synchronized (this) {
            ended = closing && receiving == 0 && unsettled.isEmpty();
        }
        if (ended) {
            resources.remove(unbind);
            line.close();
        }
    }

    private synchronized List<ClientDelivery> take(Predicate<ClientDelivery> which) {
        return unsettled.stream().filter(which).toList();
    }
}
