package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.deliver.PollBudgets;
import io.reprise.broker.engine.deliver.Poller;
import io.reprise.broker.engine.deliver.SendWatch;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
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

    private final SendWatch<TopicName> watch = new SendWatch<>();
    private final PollBudgets<TopicName> budgets = new PollBudgets<>();

    private @Nullable Long latestAdmittedNanos;
    private long probeStartNanos;
    private @Nullable Long probeEndNanos;

    AdmittedSends(Link link, EngineSettings settings) {
        this.link = link;
        this.settings = settings;
    }

    /** Call it when the owner has admitted a send, before the sender is answered. */
    void admitted(TopicName topic) {
        synchronized (this) {
            latestAdmittedNanos = System.nanoTime();
            if (unprobedSinceNanos == null) {
                unprobedSinceNanos = latestAdmittedNanos;
            }
        }
        watch.sent(topic);
    }

    @Override
    public boolean awaitForReceive(
            long startNanos, Predicate<TopicName> topics, PollLoop loop, Poller poller, Runnable awaitSignals) {
        Runnable wait = () -> {
            if (awaitForRead(startNanos)) {
                awaitSignals.run();
            }
        };
        Long oldestNanos = oldestNanos();
        if (settings.pollsAlwaysWait() || oldestNanos == null) {
            wait.run();
            return true;
        }
        PollBudgets<TopicName>.Wait budgeted = budgets.polled(poller, loop, topics, true);
        if (!budgeted.isAllowed()) {
            return true;
        }
        AtomicBoolean goesOn = new AtomicBoolean();
        Runnable lookOrWait = () -> {
            // The latest send may be on another topic, so the oldest stands for all. They are not counted.
            goesOn.set(isBefore(oldestNanos, startNanos)
                    && loop.looks(startNanos, oldestNanos, oldestNanos, Integer.MAX_VALUE)
                    && watch.goesOn(loop, oldestNanos, topics, () -> awaitForRead(startNanos)));
            if (!goesOn.get()) {
                wait.run();
            }
        };
        budgeted.end(watch.sentDuring(lookOrWait));
        return !goesOn.get();
    }

    private synchronized @Nullable Long oldestNanos() {
        return probedSinceNanos != null ? probedSinceNanos : unprobedSinceNanos;
    }

    @Override
    public synchronized Duration waitAtOwner() {
        Duration limit = settings.sendWait();
        return latestAdmittedNanos != null && System.nanoTime() - latestAdmittedNanos < limit.toNanos()
                ? limit
                : Duration.ZERO;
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
            var unused = probe().whenComplete((answer, failure) -> endProbe());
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

    private CompletableFuture<WireReader> probe() {
        SendRequest probe = new SendRequest(Step.COMMIT, Caller.management(link.vpnName()), null, null, new WorkUnit());
        return link.request(ServiceId.SEND, probe.encode(link, List.of()));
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
