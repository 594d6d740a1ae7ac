package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkedDelivery;
import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.cluster.link.OwnerRoute;
import io.reprise.broker.engine.cluster.link.Target;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request at its sender's node, and its outcome. {@link SendQueue} enforces its time limit. Thread-safe. */
final class PendingSend implements PendingOutcome {
    private static final System.Logger LOG = SafeLogger.of(PendingSend.class);

    final SendRequest request;
    final long createdNanos = System.nanoTime();
    private final VpnSpi local;
    private final List<LinkedDelivery> acknowledged;
    private final CompletableFuture<CommitOutcome> outcome = new CompletableFuture<>();

    /** @param local the sender's connection to this node's engine */
    PendingSend(SendRequest request, VpnSpi local, List<LinkedDelivery> acknowledged) {
        this.request = request;
        this.local = local;
        this.acknowledged = acknowledged;
    }

    /** Sends the request. The listener receives its outcome, or null if the owner departed without executing it. */
    void attempt(Target target, Consumer<@Nullable CommitOutcome> listener) {
        try {
            if (target instanceof Target.Remote owner) {
                var unused = sendOver(owner.link())
                        .whenComplete((answer, failure) ->
                                listener.accept(failure == null ? answer : outcomeOf(failure.getCause())));
            } else {
                request.run(local)
                        .whenSettled(
                                Runnable::run,
                                result -> listener.accept(
                                        result instanceof Rejected rejected
                                                        && OwnerRoute.departed(target, rejected.code())
                                                ? null
                                                : result));
            }
        } catch (RuntimeException e) {
            listener.accept(outcomeOf(e));
        }
    }

    private CompletableFuture<CommitOutcome> sendOver(Link link) {
        return link.request(ServiceId.SEND, request.encode(link, acknowledged)).thenApply(frame -> {
            CommitOutcome answer = request.readAnswer(frame);
            if (answer instanceof CommitOutcome.Admitted) {
                link.handler(AdmittedSends.class).admitted();
            }
            return answer;
        });
    }

    private static @Nullable CommitOutcome outcomeOf(@Nullable Throwable failure) {
        if (failure instanceof NotExecutedException) {
            return null;
        }
        if (failure instanceof BrokerException refusal) {
            String text = String.valueOf(refusal.getMessage());
            boolean unknown = refusal.code() == ErrorCode.OUTCOME_UNKNOWN || refusal.code() == ErrorCode.INTERNAL_ERROR;
            return unknown ? new Unknown(text) : new Rejected(refusal.code(), text);
        }
        LOG.log(System.Logger.Level.ERROR, "Sending to the owner of a VPN failed", failure);
        return new Unknown("Sending failed; see the broker's log");
    }

    /** Sets the outcome. Only the first call has an effect. */
    void settle(CommitOutcome result) {
        try {
            acknowledged.forEach(delivery -> delivery.acknowledged(result));
        } finally {
            outcome.complete(result);
        }
    }

    @Override
    public CommitOutcome await() {
        return outcome.join();
    }

    @Override
    public void whenSettled(Executor executor, Consumer<CommitOutcome> listener) {
        var unused = outcome.thenAccept(result -> executor.execute(() -> listener.accept(result)));
    }

    @Override
    public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
        whenSettled(executor, listener);
    }
}
