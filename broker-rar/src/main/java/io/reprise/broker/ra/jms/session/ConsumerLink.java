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
 * Connects one client consumer to the engine. It holds the flow, the delivery session and the unsettled deliveries.
 * After the client closes it, messages that the application has seen can still be settled, and the delivery session
 * closes with the last of them. Thread-safe, but only one thread may receive.
 */
public final class ConsumerLink {
    /** The longest single wait in the engine. A receive without a timeout repeats the wait. */
    private static final Duration LONG_WAIT = Duration.ofHours(1);

    /** How long {@code receiveNoWait} waits for a failed message, which returns once its attempt is stored. */
    private static final Duration REDELIVERY_WAIT = Duration.ofSeconds(1);

    private final JmsConsumerInfo info;
    private final ConsumerFlow flow;
    private final ConsumerSession deliverySession;
    private final SynchronousReceiver synchronous;
    private final ConnectionResources resources;
    private final Runnable unbind;
    private final Set<ClientDelivery> unsettled = new LinkedHashSet<>();
    private boolean closing;
    private int activeReceives;
    private volatile boolean failed;

    public ConsumerLink(JmsConsumerInfo info, ConsumerFlow flow, ConnectionResources resources) {
        this.info = info;
        this.flow = flow;
        this.deliverySession = flow.openSession();
        this.synchronous = new SynchronousReceiver(deliverySession);
        this.resources = resources;
        this.unbind = unbindAction(flow, deliverySession);
        resources.addIfLeaked(unbind);
    }

    private static Runnable unbindAction(ConsumerFlow flow, ConsumerSession deliverySession) {
        return () -> {
            flow.close();
            deliverySession.close();
        };
    }

    public JmsConsumerInfo info() {
        return info;
    }

    CreditReceiver openReceiver(DeliverySettler vpn, Executor executor, ConsumerHandler handler) {
        return CreditReceiver.of(vpn, flow, deliverySession, executor, handler, WaitPolicy.NONE);
    }

    /**
     * Receives and buffers the next message.
     *
     * @param timeoutMillis negative to wait indefinitely, or 0 not to wait
     * @return null if no message arrived in time, the consumer was closed or the thread was interrupted
     * @throws JMSException if the broker has ended the flow
     */
    @Nullable
    ClientDelivery receive(long timeoutMillis) throws JMSException {
        ClientDelivery next = bufferFrom(() -> await(timeoutMillis));
        if (next == null) {
            requireAlive();
        }
        return next;
    }

    /**
     * Takes a delivery from the source and buffers it. The delivery session is kept open during the call, because
     * closing it would count an attempt for a message that the application has not seen.
     */
    @Nullable
    ClientDelivery bufferFrom(Supplier<@Nullable Delivery> source) {
        synchronized (this) {
            activeReceives++;
        }
        try {
            Delivery delivery = source.get();
            return delivery == null ? null : buffer(delivery);
        } finally {
            synchronized (this) {
                activeReceives--;
            }
            closeSessionIfSettled();
        }
    }

    private @Nullable Delivery await(long timeoutMillis) {
        boolean expectsRedelivery = failed;
        failed = false;
        if (timeoutMillis == 0) {
            Delivery returned = expectsRedelivery ? synchronous.receive(REDELIVERY_WAIT) : null;
            return returned != null ? returned : synchronous.receiveNow();
        }
        if (timeoutMillis > 0) {
            return synchronous.receive(Duration.ofMillis(timeoutMillis));
        }
        Delivery delivery;
        do {
            delivery = synchronous.receive(LONG_WAIT);
        } while (delivery == null && shouldKeepWaiting());
        return delivery;
    }

    private boolean shouldKeepWaiting() {
        return !isClosing() && flow.end().isEmpty() && !Thread.currentThread().isInterrupted();
    }

    void requireAlive() throws JMSException {
        if (flow.end().isPresent() && !isClosing()) {
            throw new jakarta.jms.IllegalStateException("consumer of " + info.getDestination()
                    + " was ended by the broker: " + flow.end().orElseThrow().reason());
        }
    }

    /** Buffers a delivery, or releases it if the consumer is closing. */
    private synchronized @Nullable ClientDelivery buffer(Delivery delivery) {
        if (closing) {
            deliverySession.apply(delivery, DeliveryAction.RELEASE);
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

    /** Releases the messages that the application has not seen, without counting an attempt. */
    void releaseBuffered() {
        unsettledMatching(delivery -> delivery.is(State.BUFFERED)).forEach(ClientDelivery::returnToEndpoint);
    }

    /** Closes the consumer, so that the application gets no more messages. */
    public void close() {
        synchronized (this) {
            if (closing) {
                return;
            }
            closing = true;
        }
        flow.close();
        releaseBuffered();
        closeSessionIfSettled();
    }

    void fail(ClientDelivery delivery) {
        failed = true;
        deliverySession.apply(delivery.delivery(), DeliveryAction.FAIL);
        settled(delivery);
    }

    void release(ClientDelivery delivery) {
        deliverySession.apply(delivery.delivery(), DeliveryAction.RELEASE);
        settled(delivery);
    }

    void settled(ClientDelivery delivery) {
        synchronized (this) {
            unsettled.remove(delivery);
        }
        closeSessionIfSettled();
    }

    private void closeSessionIfSettled() {
        boolean ended;
        synchronized (this) {
            ended = closing && activeReceives == 0 && unsettled.isEmpty();
        }
        if (ended) {
            resources.remove(unbind);
            deliverySession.close();
        }
    }

    private synchronized List<ClientDelivery> unsettledMatching(Predicate<ClientDelivery> condition) {
        return unsettled.stream().filter(condition).toList();
    }
}
