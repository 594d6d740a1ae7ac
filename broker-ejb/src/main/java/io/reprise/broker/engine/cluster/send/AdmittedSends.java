package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.deliver.SendHold;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The sender's end of a link. It learns that the owner has applied its admitted sends by committing an empty work unit, which cannot
 * overtake them and stores nothing. It does so only for a reader, and has one such <em>probe</em> open at a time. Guarded by its monitor.
 */
final class AdmittedSends implements LinkHandler, SendBarrier {
    private final Link link;
    private final EngineSettings settings;

    /** When the first send since the latest probe began was admitted; null if there is none. */
    private @Nullable Long unprobedSinceNanos;

    /** Like {@link #unprobedSinceNanos}, for the sends that the open probe covers; null if none is open. */
    private @Nullable Long probedSinceNanos;

    /** This node does not know where its sends go, so the hold applies to all of them. */
    private final SendHold hold = new SendHold();

    private long probeStartNanos;
    private @Nullable Long probeEndNanos;
    private long probeLatencyNanos;

    AdmittedSends(Link link, EngineSettings settings) {
        this.link = link;
        this.settings = settings;
    }

    /** Call it before the sender is answered. */
    synchronized void admitted() {
        if (unprobedSinceNanos == null) {
            unprobedSinceNanos = System.nanoTime();
        }
    }

    @Override
    public synchronized void holdSenders() {
        if (unprobedSinceNanos != null) {
            hold.begin(System.nanoTime(), probeLatencyNanos);
        }
    }

    /** Whether a non-persistent send must wait for its commit now. */
    boolean isHolding() {
        return hold.isOn(System.nanoTime());
    }

    @Override
    public boolean awaitForRead(long startNanos) {
        return await(startNanos, settings.sendWait());
    }

    @Override
    public void awaitForStatistics(long startNanos) {
        await(startNanos, settings.statisticsWait());
    }

    /** The limit runs from the start of each probe, so no reader waits once the owner's commit hangs. */
    private boolean await(long startNanos, Duration limit) {
        if (!awaitProbe(startNanos, limit)) {
            return false;
        }
        if (beginProbe(startNanos)) {
            sendProbe();
        }
        return awaitProbe(startNanos, limit) && hasEndedSince(startNanos);
    }

    /** Waits for the open probe, if it covers a send from before the start. Returns false if it takes too long. */
    private synchronized boolean awaitProbe(long startNanos, Duration limit) {
        return Uninterruptibly.awaitCondition(
                this,
                () -> !isBefore(probedSinceNanos, startNanos),
                limit.toNanos() - (System.nanoTime() - probeStartNanos));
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

    private void sendProbe() {
        SendRequest probe = new SendRequest(Step.COMMIT, Caller.management(link.vpnName()), null, null, new WorkUnit());
        var unused = link.request(ServiceId.SEND, probe.encode(link, List.of()))
                .whenComplete((answer, failure) -> endProbe());
    }

    private synchronized void endProbe() {
        probedSinceNanos = null;
        probeEndNanos = System.nanoTime();
        probeLatencyNanos = probeEndNanos - probeStartNanos;
        notifyAll();
    }

    private synchronized boolean hasEndedSince(long startNanos) {
        return probeEndNanos != null && probeEndNanos - startNanos >= 0;
    }

    private static boolean isBefore(@Nullable Long nanos, long startNanos) {
        return nanos != null && nanos - startNanos <= 0;
    }
}
