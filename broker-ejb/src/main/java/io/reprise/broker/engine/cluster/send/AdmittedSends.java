package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.publish.SenderId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The sender's end of a link. It learns that the owner has applied its admitted sends by committing an empty work unit, which cannot
 * overtake them and stores nothing. It sends one such <em>probe</em> at a time, for all readers. Guarded by its monitor.
 */
final class AdmittedSends implements LinkHandler, SendBarrier {
    private final Link link;
    private final EngineSettings settings;

    /** When the first send since the latest probe began was admitted; null if there is none. */
    private @Nullable Long unprobedSinceNanos;

    /** Like {@link #unprobedSinceNanos}, for the sends that the open probe covers; null if none is open. */
    private @Nullable Long probedSinceNanos;

    private long probeStartNanos;

    /** The latest expected send of each session, until it is on the link. Not guarded by the monitor. */
    private final Map<SenderId, Expected> expected = new ConcurrentHashMap<>();

    private record Expected(long nanos, CompletableFuture<Boolean> onLink) {}

    AdmittedSends(Link link, EngineSettings settings) {
        this.link = link;
        this.settings = settings;
    }

    /** Call it before the sender is answered. Does not block. */
    synchronized void admitted() {
        if (unprobedSinceNanos == null) {
            unprobedSinceNanos = System.nanoTime();
        }
    }

    @Override
    public Runnable expect(SenderId sender) {
        Expected send = new Expected(System.nanoTime(), new CompletableFuture<>());
        expected.put(sender, send);
        return () -> {
            expected.remove(sender, send);
            send.onLink().complete(true);
        };
    }

    @Override
    public CompletableFuture<Boolean> whenOnLink(SenderId sender) {
        Expected send = expected.get(sender);
        if (send == null || waitAtOwner().isZero()) {
            return CompletableFuture.completedFuture(true);
        }
        Duration left = waitAtOwner().minusNanos(System.nanoTime() - send.nanos());
        ThreadPools.retryAfter(left.toMillis(), () -> send.onLink().complete(false));
        return send.onLink();
    }

    @Override
    public Duration waitAtOwner() {
        return settings.maxPollWait();
    }

    /** The limit runs from the start of each probe, so no reader waits once the owner's commit hangs. */
    @Override
    public void awaitForStatistics(long startNanos) {
        if (settings.statisticsWait().isZero() || !awaitProbe(startNanos)) {
            return;
        }
        if (beginProbe(startNanos)) {
            var unused = probe().whenComplete((done, failure) -> endProbe());
        }
        awaitProbe(startNanos);
    }

    /** Waits for the open probe, if it covers a send from before the start. Returns false if it takes too long. */
    private synchronized boolean awaitProbe(long startNanos) {
        return Uninterruptibly.awaitCondition(
                this,
                () -> !isBefore(probedSinceNanos, startNanos),
                settings.statisticsWait().toNanos() - (System.nanoTime() - probeStartNanos));
    }

    private synchronized boolean beginProbe(long startNanos) {
        if (!isBefore(unprobedSinceNanos, startNanos) || probedSinceNanos != null) {
            return false;
        }
        probedSinceNanos = unprobedSinceNanos;
        unprobedSinceNanos = null;
        probeStartNanos = System.nanoTime();
        return true;
    }

    private CompletableFuture<WireReader> probe() {
        SendRequest probe = new SendRequest(Step.COMMIT, Caller.management(link.vpnName()), null, null, new WorkUnit());
        return link.request(ServiceId.SEND, probe.encode(link, List.of()));
    }

    private synchronized void endProbe() {
        probedSinceNanos = null;
        notifyAll();
    }

    private static boolean isBefore(@Nullable Long nanos, long startNanos) {
        return nanos != null && nanos - startNanos <= 0;
    }
}
