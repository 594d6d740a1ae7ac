package io.reprise.broker.web.push;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.push.QueueBindingAttributes;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.spi.consumer.WaitPolicy;
import io.reprise.broker.model.spi.consumer.WebhookFlow;
import io.reprise.broker.model.spi.management.PushCounters;
import io.reprise.broker.model.vpn.Caller;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A delivery point's binding to a queue: one flow with one receiver. If the broker ends the flow, the queue is bound
 * again once its requests in flight have finished. Used by one thread at a time, except for {@link #terminate}, which
 * any thread may call.
 */
final class Binding implements ConsumerHandler {
    private static final System.Logger LOG = SafeLogger.of(Binding.class);

    private final ObjectView view;
    private final Set<String> forwardedHeaders;
    private final String clientName;
    private final PushServices services;
    private final PushCounters counters;
    private volatile @Nullable ConsumerFlow flow;
    private volatile @Nullable CreditReceiver receiver;
    private boolean bound;
    private @Nullable Delivery nextDelivery;
    private String lastReason = "";
    private int inFlight;

    Binding(String vpn, ObjectView view, String clientName, PushServices services) {
        this.view = view;
        this.forwardedHeaders = QueueBindingAttributes.forwardedHeaders(view.values());
        this.clientName = clientName;
        this.services = services;
        this.counters = services.counterRegistry().countersFor(vpn, view.name());
    }

    PushCounters counters() {
        return counters;
    }

    boolean isBound() {
        return bound;
    }

    String lastReason() {
        return lastReason;
    }

    String path() {
        return view.values().get(QueueBindingAttributes.POST_REQUEST_TARGET);
    }

    Set<String> forwardedHeaders() {
        return forwardedHeaders;
    }

    void requestStarted() {
        inFlight++;
    }

    void requestFinished() {
        inFlight--;
    }

    /** Binds to the queue, unless it is already bound or still has requests in flight. */
    void bind(BrokerSpi broker, Caller caller, Executor executor) {
        if (bound || inFlight > 0) {
            return;
        }
        terminate();
        try {
            VpnSpi vpn = broker.routing().connect(caller);
            ConsumerFlow newFlow = broker.redelivery()
                    .bindFlow(
                            caller,
                            new BindRequest(EndpointKind.QUEUE, view.name().name(), clientName)
                                    .asConcurrent()
                                    .asHttpConsumer());
            flow = newFlow;
            receiver = CreditReceiver.of(
                    vpn,
                    newFlow,
                    newFlow.openSession(),
                    task -> executor.execute(() -> wake(task)),
                    this,
                    WaitPolicy.NONE);
            bound = true;
            lastReason = "";
            counters.markUp();
        } catch (BrokerException e) {
            markUnbound(String.valueOf(e.getMessage()));
        }
    }

    /** Tells the queue why no target can be used; empty if one can. Delivery points run at the VPN's owner, so the flow is local. */
    void reportOutage(String reason) {
        ConsumerFlow openFlow = flow;
        if (openFlow != null && FlowDecorator.unwrap(openFlow) instanceof WebhookFlow webhook) {
            webhook.reportOutage(reason);
        }
    }

    /** Records that the flow is lost. No messages are taken until the queue is bound again. */
    void markUnbound(String reason) {
        markUnbound(reason, System.Logger.Level.WARNING);
    }

    private void markUnbound(String reason, System.Logger.Level level) {
        bound = false;
        counters.markDown(reason, services.clock().instant());
        if (!reason.equals(lastReason)) {
            LOG.log(level, "{0}: {1}", view.name().label(), reason);
        }
        lastReason = reason;
    }

    /** Returns the next message, or null. After a null the request for one stays open, so that its arrival wakes the delivery point. */
    @Nullable
    Delivery take() {
        if (bound && receiver().credit() == 0) {
            receiver().requestOne();
        }
        Delivery delivery = nextDelivery;
        nextDelivery = null;
        return delivery;
    }

    /** Withdraws the credit first, so that the wake-up takes no message: only {@link #take} may, when a target has room for it. */
    private void wake(Runnable receiverTask) {
        receiver().revokeCredit();
        receiverTask.run();
    }

    @Override
    public void onDelivery(Delivery delivery) {
        BrokerException unreadable = receiver().loadBody(delivery);
        if (unreadable == null) {
            nextDelivery = delivery;
            return;
        }
        String reason = String.valueOf(unreadable.getMessage());
        LOG.log(System.Logger.Level.WARNING, "{0}: {1}", view.name().label(), reason);
        counters.recordSkipped(reason, services.clock().instant());
        receiver().requestOne();
    }

    @Override
    public void onIdle() {}

    @Override
    public void onEnd(FlowEnd end) {
        markUnbound(end.reason());
    }

    @Override
    public void onError(RuntimeException cause) {
        markUnbound(String.valueOf(cause.getMessage()), RepeatedFailures.level(System.Logger.Level.WARNING, cause));
    }

    CreditReceiver receiver() {
        return Objects.requireNonNull(receiver);
    }

    /** Stops taking messages. Messages in flight can still be settled. */
    void close() {
        bound = false;
        counters.markDisabled();
        ConsumerFlow openFlow = flow;
        if (openFlow != null) {
            openFlow.close();
        }
    }

    /** Closes the flow and the receiver. Messages in flight return to the queue, and their attempts are counted. */
    void terminate() {
        ConsumerFlow openFlow = flow;
        CreditReceiver openReceiver = receiver;
        if (openFlow != null) {
            openFlow.close();
        }
        if (openReceiver != null) {
            openReceiver.close();
        }
    }
}
