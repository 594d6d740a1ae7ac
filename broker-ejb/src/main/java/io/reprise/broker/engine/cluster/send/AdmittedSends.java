package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sender's end of a link. It learns that the owner has applied its admitted sends by committing an empty work unit, which cannot
 * overtake them and stores nothing. It does so only for a reader, and has one such <em>probe</em> open at a time. Guarded by its monitor.
 */
final class AdmittedSends implements LinkHandler, SendBarrier {
    private static final int RECENT_SENDS = 256;

    private final Link link;
    private final EngineSettings settings;

    /** When the first send since the latest probe began was admitted; null if there is none. */
    private @Nullable Long unprobedSinceNanos;

    /** Like {@link #unprobedSinceNanos}, for the sends that the open probe covers; null if none is open. */
    private @Nullable Long probedSinceNanos;

    /** The latest {@link #RECENT_SENDS}, oldest first. */
    private final Deque<Recent> recent = new ArrayDeque<>();

    private long probeStartNanos;
    private @Nullable Long probeEndNanos;

    private record Recent(TopicName topic, long admittedNanos) {}

    AdmittedSends(Link link, EngineSettings settings) {
        this.link = link;
        this.settings = settings;
    }

    /** Call it before the sender is answered. */
    synchronized void admitted(TopicName topic) {
        long nowNanos = System.nanoTime();
        if (recent.size() == RECENT_SENDS) {
            recent.remove();
        }
        recent.add(new Recent(topic, nowNanos));
        if (unprobedSinceNanos == null) {
            unprobedSinceNanos = nowNanos;
        }
    }

    @Override
    public synchronized boolean hasSendAfter(long startNanos, Predicate<TopicName> topics) {
        return recent.stream().anyMatch(send -> send.admittedNanos() - startNanos > 0 && topics.test(send.topic()));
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
        notifyAll();
    }

    private synchronized boolean hasEndedSince(long startNanos) {
        return probeEndNanos != null && probeEndNanos - startNanos >= 0;
    }

    private static boolean isBefore(@Nullable Long nanos, long startNanos) {
        return nanos != null && nanos - startNanos <= 0;
    }
}
