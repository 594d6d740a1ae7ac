package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.deliver.DeliveryTokens;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The delivery service at the consumer's node: sends {@link Command}s to the VPN's owner, and passes its notices on. Thread-safe. */
final class LinkedOwner implements LinkHandler {
    final InstantSource clock;
    private final Link link;
    private final AtomicLong ids = new AtomicLong();
    private final AtomicLong tokens = new AtomicLong(DeliveryTokens.reserveRange());
    private final Map<Long, Target> targets = new ConcurrentHashMap<>();
    private volatile @Nullable FlowEnd end;

    /** Receives notices, and must not block. */
    interface Target {
        void notified(Notice notice, WireReader frame);

        default void linkEnded(FlowEnd cause) {}
    }

    LinkedOwner(Link link, InstantSource clock) {
        this.clock = clock;
        this.link = link;
    }

    static LinkedOwner of(Link link) {
        return link.handler(LinkedOwner.class);
    }

    Link link() {
        return link;
    }

    long nextId() {
        return ids.incrementAndGet();
    }

    long nextToken() {
        return tokens.incrementAndGet();
    }

    void register(long id, Target target) {
        targets.put(id, target);
        FlowEnd cause = end;
        if (cause != null) {
            target.linkEnded(cause);
        }
    }

    void unregister(long id) {
        targets.remove(id);
    }

    void send(WireWriter command) {
        link.send(ServiceId.DELIVERY, command.toByteArray());
    }

    WireReader call(WireWriter command) {
        return link.call(ServiceId.DELIVERY, command.toByteArray());
    }

    /** Calls a command that opens a resource. The resource ends with the link, so the call can be repeated if the link ends first. */
    WireReader open(WireWriter command) {
        return callIfOpen(command)
                .orElseThrow(() ->
                        new NotExecutedException("The link to the owner of VPN '" + link.vpnName() + "' has ended"));
    }

    /** Returns the answer, or nothing if the link has ended. */
    Optional<WireReader> callIfOpen(WireWriter command) {
        try {
            return Optional.of(call(command));
        } catch (BrokerException e) {
            if (link.isOpen() && !(e instanceof NotExecutedException)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    PendingOutcome settle(WireWriter command) {
        return new Settlement(link.request(ServiceId.DELIVERY, command.toByteArray())
                .thenApply(Codecs.OUTCOME::read)
                .exceptionally(ended -> new CommitOutcome.Rejected(
                        ErrorCode.DELIVERY_LOST,
                        "The link to the owner has ended, so the message has gone back to its endpoint")));
    }

    /** Runs a consumer's callback off the transport's thread. */
    void execute(@Nullable Runnable callback) {
        if (callback != null) {
            try {
                link.workers().execute(callback);
            } catch (RejectedExecutionException stopping) {
                callback.run();
            }
        }
    }

    @Override
    public void received(WireReader frame) {
        Notice notice = Notice.read(frame);
        Target target = targets.get(frame.readVarLong());
        if (target != null) {
            target.notified(notice, frame);
        }
    }

    @Override
    public void ended(String reason) {
        FlowEnd cause = new FlowEnd(ErrorCode.VPN_DOWN, reason);
        end = cause;
        targets.values().forEach(target -> target.linkEnded(cause));
    }

    private record Settlement(CompletableFuture<CommitOutcome> outcome) implements PendingOutcome {
        @Override
        public CommitOutcome await() {
            return outcome.join();
        }

        @Override
        public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
            whenSettled(executor, listener);
        }

        @Override
        public void whenSettled(Executor executor, Consumer<CommitOutcome> listener) {
            var unused = outcome.thenAcceptAsync(listener, executor);
        }
    }
}
