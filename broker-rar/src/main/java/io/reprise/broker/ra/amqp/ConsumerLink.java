package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.AnnotatedDelivery;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.NetworkReceiver;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.ra.amqp.message.Modifications;
import io.reprise.broker.ra.jms.ConsumerRequest;
import io.reprise.broker.ra.wire.Acceptances;
import java.util.Objects;
import org.apache.qpid.protonj2.engine.OutgoingDelivery;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Modified;
import org.apache.qpid.protonj2.types.messaging.Received;
import org.apache.qpid.protonj2.types.messaging.Rejected;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.TerminusExpiryPolicy;
import org.apache.qpid.protonj2.types.transactions.TransactionalState;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.DeliveryState;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.jspecify.annotations.Nullable;

/** Delivers messages from a queue, a topic endpoint or a subscription without a queue, and translates the client's outcomes. */
final class ConsumerLink extends OutgoingLink implements ConsumerHandler {
    private static final System.Logger LOG = SafeLogger.of(ConsumerLink.class);

    private @Nullable Binding binding;
    private boolean expired;
    private volatile @Nullable NetworkReceiver receiver;

    private record Binding(Source source, ConsumerRequest request, ConsumerFlow flow) {
        boolean expiresOnDetach() {
            return request.durable() && source.getExpiryPolicy() == TerminusExpiryPolicy.LINK_DETACH;
        }
    }

    ConsumerLink(AmqpConnection connection, Sender proton) {
        super(connection, proton);
    }

    @Override
    void bind() {
        Nodes nodes = connection.nodes();
        Source source = proton.getRemoteSource() == null
                ? nodes.findSubscription(proton.getName(), proton.getRemoteDesiredCapabilities())
                : proton.getRemoteSource();
        if (source.isDynamic()) {
            source.setAddress(createDynamicNode(source.getCapabilities()).text())
                    .setDynamicNodeProperties(Termini.DYNAMIC_NODE);
        }
        ConsumerRequest request = nodes.consumerRequest(proton.getName(), source);
        binding = new Binding(Termini.inEffect(source), request, nodes.bind(request));
    }

    @Override
    void open() {
        Binding bound = Objects.requireNonNull(binding);
        try {
            receiver = connection.consumers().attach(bound.flow(), this);
        } catch (BrokerException e) {
            fail(e);
            return;
        }
        proton.deliveryStateUpdatedHandler(this::onDisposition);
        open(bound.source(), bound.request().destination().live().isPresent());
    }

    private NetworkReceiver receiver() {
        return Objects.requireNonNull(receiver);
    }

    @Override
    void request(int messages) {
        receiver().addCredit(messages);
    }

    @Override
    int revoke() {
        return receiver().revokeCredit();
    }

    @Override
    void drain() {
        receiver().drain(senderId(), unusedCredit -> wire.execute(() -> drained(unusedCredit)));
    }

    @Override
    public void onDelivery(Delivery delivery) {
        if (!receiver().loadBodyOrSkip(delivery)) {
            return;
        }
        try {
            Encoded message = receiver().encodeOrSkip(delivery, "AMQP", () -> encode(delivery, delivery.token()));
            if (message != null) {
                int cancelled = isCongested() ? revoke() : 0;
                wire.execute(() -> send(message, cancelled));
            }
        } catch (RuntimeException | Error e) {
            onEnd(new FlowEnd(ErrorCode.INTERNAL_ERROR, "Message " + delivery.msgId() + " cannot be sent: " + e));
            throw e;
        }
    }

    @Override
    public void onIdle() {}

    @Override
    public void onError(RuntimeException cause) {
        LOG.log(RepeatedFailures.level(System.Logger.Level.WARNING, cause), "Delivery will be retried: " + cause);
    }

    @Override
    public void onEnd(FlowEnd end) {
        BrokerException cause = new BrokerException(
                end.code() == ErrorCode.NOT_FOUND ? ErrorCode.ENDPOINT_DELETED : end.code(), end.reason());
        Runnable failIfActive = () -> {
            if (isActive()) {
                fail(cause);
            }
        };
        // A detached link cannot confirm its acceptances. A closing connection waits for them itself.
        wire.execute(
                AmqpErrors.endsConnection(end.code())
                        ? failIfActive
                        : () -> connection.commits().afterAll(failIfActive));
    }

    @Override
    void sentPresettled(long token) {
        if (!receiver().isLive()) {
            WorkUnit unit = new WorkUnit().unawaited();
            receiver().acknowledge(token, unit);
            connection.vpn().submit(unit).whenSettled(wire::execute, connection.commits()::requireAcknowledged);
        }
    }

    @Override
    boolean releaseUnsent(long token) {
        if (receiver().isLive()) {
            return false;
        }
        receiver().settle(token, Outcome.RELEASE);
        return true;
    }

    @Override
    boolean releaseIfStale(Encoded message) {
        return receiver()
                .releaseIfStale(
                        message.token(),
                        message.expirationMillis(),
                        wire.context().clock());
    }

    private void onDisposition(OutgoingDelivery transfer) {
        Long token = transfer.getLinkedResource();
        DeliveryState state = transfer.getRemoteState();
        Object outcome = state instanceof TransactionalState transactional ? transactional.getOutcome() : state;
        boolean undecided = (outcome == null || outcome instanceof Received) && !transfer.isRemotelySettled();
        if (token == null || undecided) {
            return;
        }
        transfer.setLinkedResource(null);
        if (state instanceof Accepted) {
            accept(transfer, token);
            return;
        }
        acceptances().flush();
        if (outcome instanceof Modified modified && receiver().find(token) instanceof AnnotatedDelivery delivery) {
            try {
                Modifications.record(delivery, modified);
            } catch (BrokerException e) {
                fail(new ErrorCondition(AmqpError.RESOURCE_LIMIT_EXCEEDED, e.getMessage()));
                return;
            }
        }
        Outcome effect = effectOf(outcome);
        if (state instanceof TransactionalState transactional
                && (effect == Outcome.ACCEPT || effect == Outcome.REJECT)) {
            enlist(transactional.getTxnId(), transfer, token, effect);
        } else if (outcome instanceof Modified modified && modified.isUndeliverableHere()) {
            receiver().apply(token, DeliveryAction.WITHHOLD);
            confirm(transfer, state);
        } else if (isActive()) {
            settle(transfer, token, effect, state);
        }
    }

    /** A client that has settled the transfer itself expects no answer. */
    private void accept(OutgoingDelivery transfer, long token) {
        Runnable answer = () -> confirm(transfer, Accepted.getInstance());
        if (isActive() && transfer.isRemotelySettled()) {
            acceptances().add(receiver(), token, null);
            answer.run();
        } else if (isActive()) {
            acceptances().add(receiver(), token, answer);
        }
    }

    private Acceptances acceptances() {
        return connection.commits().acceptances();
    }

    private static Outcome effectOf(@Nullable Object outcome) {
        if (outcome instanceof Accepted) {
            return Outcome.ACCEPT;
        }
        if (outcome instanceof Rejected) {
            return Outcome.REJECT;
        }
        return outcome instanceof Modified modified && modified.isDeliveryFailed() ? Outcome.FAIL : Outcome.RELEASE;
    }

    private void enlist(Binary transactionId, OutgoingDelivery transfer, long token, Outcome effect) {
        LocalTransaction transaction = connection.transactions().get(transactionId);
        if (transaction == null) {
            fail(LocalTransaction.UNKNOWN_ID);
            return;
        }
        Delivery delivery = receiver().apply(token, DeliveryAction.ENLIST);
        if (effect == Outcome.ACCEPT && delivery != null) {
            transaction.acknowledge(delivery);
        }
        transaction.onCompletion(committed -> {
            if (!committed) {
                settle(transfer, token, Outcome.FAIL, new Modified(true, false));
            } else if (effect == Outcome.REJECT) {
                settle(transfer, token, effect, new Rejected());
            } else {
                confirm(transfer, Accepted.getInstance());
            }
        });
    }

    private void settle(OutgoingDelivery transfer, long token, Outcome effect, @Nullable DeliveryState answer) {
        connection.commits().track(receiver().settle(token, effect), 0, outcome -> confirm(transfer, answer));
    }

    private void confirm(OutgoingDelivery transfer, @Nullable DeliveryState answer) {
        if (canAnswer()) {
            transfer.disposition(answer, true);
        }
    }

    @Override
    void stop() {
        acceptances().flush();
        super.stop();
        if (receiver != null) {
            receiver().close();
        }
    }

    @Override
    void unbind() {
        if (binding != null) {
            binding.flow().close();
            expireTerminus(binding);
        }
        super.unbind();
    }

    /** Deletes a durable subscription that expires with its last link [AMQP 1.0 §3.5.6]. */
    private void expireTerminus(Binding bound) {
        if (bound.expiresOnDetach() && !expired) {
            expired = true;
            try {
                connection.nodes().unsubscribe(bound.request());
            } catch (BrokerException inUse) {
                LOG.log(System.Logger.Level.DEBUG, "A detached subscription was kept: " + inUse.getMessage());
            }
        }
    }

    @Override
    void deleteTerminus() {
        if (binding != null && binding.request().durable() && !binding.expiresOnDetach()) {
            connection.nodes().unsubscribe(binding.request());
        }
    }
}
