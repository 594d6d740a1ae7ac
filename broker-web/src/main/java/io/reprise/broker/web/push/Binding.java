package io.reprise.broker.web.push;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.push.QueueBindingAttributes;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import io.reprise.broker.model.spi.consumer.WaitPolicy;
import io.reprise.broker.model.spi.management.PushFigures;
import io.reprise.broker.model.vpn.Caller;
import java.util.Objects;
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
    private final String clientName;
    private final PushServices services;
    private final PushFigures figures;
    private volatile @Nullable ConsumerFlow flow;
    private volatile @Nullable CreditReceiver receiver;
    private boolean bound;
    private @Nullable Delivery ready;
    private String lastReason = "";
    private int inFlight;

    Binding(String vpn, ObjectView view, String clientName, PushServices services) {
        this.view = view;
        this.clientName = clientName;
        this.services = services;
        this.figures = services.board().of(vpn, view.name());
    }

    PushFigures figures() {
        return figures;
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

    void begun() {
        inFlight++;
    }

    void ended() {
        inFlight--;
    }

    /** Binds to the queue, unless it is already bound or still has requests in flight. */
    void bind(BrokerSpi broker, Caller caller, Executor executor) {
        if (bound || inFlight > 0) {
            return;
        }
        end();
        try {
            VpnSpi vpn = broker.routing().open(caller);
            ConsumerFlow made = broker.redelivery()
                    .bindFlow(
                            caller,
                            new BindRequest(EndpointKind.QUEUE, view.name().name(), clientName));
            flow = made;
            receiver = CreditReceiver.of(
                    vpn, made, made.openSession(), task -> executor.execute(() -> wake(task)), this, WaitPolicy.NONE);
            bound = true;
            lastReason = "";
            figures.up();
        } catch (BrokerException refused) {
            lost(String.valueOf(refused.getMessage()));
        }
    }

    /** Records that the flow is lost. No messages are taken until the queue is bound again. */
    void lost(String reason) {
        bound = false;
        figures.down(reason, services.clock().instant());
        if (!reason.equals(lastReason)) {
            LOG.log(System.Logger.Level.WARNING, "{0}: {1}", view.name().label(), reason);
        }
        lastReason = reason;
    }

    /** Returns the next message, not yet presented. After a null the credit remains, so that the next message wakes the delivery point. */
    @Nullable
    Delivery take() {
        if (bound && receiver().credit() == 0) {
            receiver().requestOne();
        }
        Delivery taken = ready;
        ready = null;
        return taken;
    }

    /** The receiver runs without credit here, because a message is only taken while a target has room. */
    private void wake(Runnable receiverTask) {
        receiver().revokeCredit();
        receiverTask.run();
    }

    @Override
    public void onDelivery(Delivery delivery) {
        ready = delivery;
    }

    @Override
    public void onIdle() {}

    @Override
    public void onEnd(FlowEnd end) {
        lost(end.reason());
    }

    @Override
    public void onError(RuntimeException cause) {
        lost(String.valueOf(cause.getMessage()));
    }

    CreditReceiver receiver() {
        return Objects.requireNonNull(receiver);
    }

    /** Stops taking messages. Messages in flight can still be settled. */
    void close() {
        bound = false;
        figures.off();
        ConsumerFlow open = flow;
        if (open != null) {
            open.close();
        }
    }

    /** Closes the flow and the receiver. Messages in flight return to the queue, and their attempts are counted. */
    void end() {
        ConsumerFlow openFlow = flow;
        CreditReceiver open = receiver;
        if (openFlow != null) {
            openFlow.close();
        }
        if (open != null) {
            open.close();
        }
    }
}
