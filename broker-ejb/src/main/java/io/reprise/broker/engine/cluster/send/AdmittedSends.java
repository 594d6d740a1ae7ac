package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.deliver.SendHold;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sender's end of a link. It learns that the owner has applied its admitted sends by committing an empty work unit, which cannot
 * overtake them and stores nothing. It sends such a <em>probe</em> for a held send, and one at a time for all readers. Guarded by its monitor.
 */
final class AdmittedSends implements LinkHandler, SendBarrier {
    private static final CompletableFuture<Boolean> ANSWER_NOW = CompletableFuture.completedFuture(true);

    private final Link link;
    private final EngineSettings settings;

    /** When the first send since the latest probe began was admitted; null if there is none. */
    private @Nullable Long unprobedSinceNanos;

    /** Like {@link #unprobedSinceNanos}, for the sends that the open probe covers; null if none is open. */
    private @Nullable Long probedSinceNanos;

    private final SendHold<Send> hold = new SendHold<>(System::nanoTime);

    private long probeStartNanos;
    private @Nullable Long probeEndNanos;
    private long probeLatencyNanos;

    private record Send(String clientName, TopicName topic) {}

    AdmittedSends(Link link, EngineSettings settings) {
        this.link = link;
        this.settings = settings;
    }

    /** Call it when the owner has admitted a send, and answer the sender when the result completes. */
    CompletableFuture<Boolean> admitted(String clientName, TopicName topic) {
        List<PollLoop> holders = hold.holders(new Send(clientName, topic));
        if (holders.isEmpty()) {
            noteUnprobed();
        }
        if (holders.stream().noneMatch(loop -> loop.delays(clientName))) {
            return ANSWER_NOW;
        }
        CompletableFuture<Boolean> due = probe().handle((answer, failure) -> true);
        hold.afterLongestDelay(() -> {
            if (!due.isDone()) {
                noteUnprobed();
                due.complete(true);
            }
        });
        return due;
    }

    private synchronized void noteUnprobed() {
        if (unprobedSinceNanos == null) {
            unprobedSinceNanos = System.nanoTime();
        }
    }

    @Override
    public boolean awaitForReceive(long startNanos, Predicate<TopicName> topics, PollLoop loop, String clientName) {
        boolean hasWaited = awaitForRead(startNanos);
        if (hasWaited) {
            loop.waited(holdFor(topics, loop, clientName), clientName);
        }
        return hasWaited;
    }

    private synchronized PollLoop.Hold holdFor(Predicate<TopicName> topics, PollLoop loop, String clientName) {
        boolean holdsOwn = clientName.isEmpty() || unprobedSinceNanos != null;
        return hold.of(
                loop,
                send -> topics.test(send.topic())
                        && (holdsOwn || !send.clientName().equals(clientName)),
                probeLatencyNanos);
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
