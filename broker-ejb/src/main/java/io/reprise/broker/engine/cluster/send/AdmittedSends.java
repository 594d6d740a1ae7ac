package io.reprise.broker.engine.cluster.send;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.LinkHandler;
import io.reprise.broker.engine.cluster.SendBarrier;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.engine.cluster.management.RoutedManagement;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.deliver.Poller;
import io.reprise.broker.engine.deliver.ReturnedSend;
import io.reprise.broker.engine.deliver.ReturnedSends;
import io.reprise.broker.engine.deliver.SendBacks;
import io.reprise.broker.engine.deliver.SendKind;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.PollLoop;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The sender's end of a link. It learns that the owner has applied its admitted sends by committing an empty work unit, which cannot
 * overtake them and stores nothing. It sends one such <em>probe</em> at a time, for all readers. Guarded by its monitor.
 */
final class AdmittedSends implements LinkHandler, SendBarrier {
    /** So many sends begin a probe without a reader. Beyond them, the owner's intake bounds those that are admitted while a probe is open. */
    private static final int MAX_UNPROBED = 256;

    private static final byte[] NO_BODY = {};

    private final Link link;
    private final EngineSettings settings;
    private final SendBacks sendBacks;

    /** When the first send since the latest probe began was admitted; null if there is none. */
    private @Nullable Long unprobedSinceNanos;

    /** Like {@link #unprobedSinceNanos}, for the sends that the open probe covers; null if none is open. */
    private @Nullable Long probedSinceNanos;

    /** Those that no probe has confirmed, which the owner may have applied long ago, and those of the latest probe, which a receive may have missed. */
    private final ReturnedSends<Send> sends;

    /** Those that the owner has not answered, oldest first. The credit of {@link SendQueue} bounds them. */
    private final Set<Send> unanswered = new LinkedHashSet<>();

    private int unprobed;
    private @Nullable Long latestAdmittedNanos;
    private long probeStartNanos;
    private @Nullable Long probeEndNanos;

    /** When the latest probe that has ended began. */
    private long confirmedNanos = System.nanoTime();

    private final class Send extends ReturnedSend {
        /** Completes with the time of the owner's answer. */
        final CompletableFuture<Long> answered = new CompletableFuture<>();

        Send(SendRequest request, Thread sender, Supplier<SendKind> kind) {
            super(
                    request.unit().publishes().get(0).withBody(NO_BODY),
                    Objects.requireNonNullElse(request.clientName(), ""),
                    sender.getId(),
                    kind);
        }

        boolean wasAnsweredBefore(long nanos) {
            return answered.isDone() && answered.join() - nanos < 0;
        }

        @Override
        public boolean await() {
            return (answered.isDone() || Uninterruptibly.awaitDone(answered, nanosLeftForAnswers()))
                    && awaitApplied(answered.join(), settings.sendWait());
        }
    }

    AdmittedSends(Link link, EngineSettings settings) {
        this.link = link;
        this.settings = settings;
        this.sendBacks = new SendBacks(settings.pollWait());
        this.sends = new ReturnedSends<>(settings.pollWait());
    }

    /**
     * Registers a non-persistent send from when it may have returned: a thread's when it is admitted, and a remote client's at once. Does not block.
     *
     * @return the answer, which the sender may then be given
     */
    CompletableFuture<CommitOutcome> track(
            SendRequest request, Thread sender, Supplier<SendKind> kind, CompletableFuture<CommitOutcome> answer) {
        Send early = request.isUnawaitedByClient() ? add(request, sender, kind) : null;
        return answer.whenComplete((outcome, failure) -> {
            if (outcome instanceof CommitOutcome.Admitted) {
                admitted(early == null ? add(request, sender, kind) : early);
            } else if (early != null) {
                failed(early);
            }
        });
    }

    private synchronized Send add(SendRequest request, Thread sender, Supplier<SendKind> kind) {
        Send send = new Send(request, sender, kind);
        sends.add(send);
        unanswered.add(send);
        return send;
    }

    private void admitted(Send send) {
        boolean needsProbe;
        synchronized (this) {
            latestAdmittedNanos = System.nanoTime();
            if (unprobedSinceNanos == null) {
                unprobedSinceNanos = latestAdmittedNanos;
            }
            unanswered.remove(send);
            send.answered.complete(latestAdmittedNanos);
            needsProbe = ++unprobed >= MAX_UNPROBED;
        }
        if (needsProbe) {
            probeIfNeeded(System.nanoTime());
        }
    }

    private synchronized void failed(Send send) {
        sends.remove(send);
        unanswered.remove(send);
        send.answered.complete(System.nanoTime());
    }

    /** The limit runs from the oldest unanswered send, so no reader waits once the owner's commit hangs. */
    private synchronized long nanosLeftForAnswers() {
        long waitedNanos = unanswered.isEmpty()
                ? 0
                : System.nanoTime() - unanswered.iterator().next().nanos();
        return Math.max(0, settings.sendWait().toNanos() - waitedNanos);
    }

    @Override
    public List<? extends ReturnedSend> unseen(
            long startNanos, @Nullable String latestMessageId, Predicate<ReturnedSend> wanted) {
        return sends.concernReceives()
                ? sends.awaitedBefore(
                        startNanos, isUnseen(startNanos, latestMessageId).and(wanted))
                : List.of();
    }

    @Override
    public boolean awaitForReceive(long startNanos, Predicate<ReturnedSend> wanted, PollLoop loop, Poller poller) {
        return sends.awaitForReceive(
                startNanos, isUnseen(startNanos, loop.latestMessageId()).and(wanted), loop, poller);
    }

    /** Leaves out the sends that were confirmed before the receive began, and those up to the consumer's latest message. */
    private Predicate<Send> isUnseen(long startNanos, @Nullable String latestId) {
        long seenNanos = seenNanos(startNanos);
        List<Send> received = latestId == null
                ? List.of()
                : sends.before(
                        startNanos, send -> latestId.equals(send.message().messageId()));
        return send -> !send.wasAnsweredBefore(seenNanos)
                && (received.isEmpty() || send.nanos() - received.get(0).nanos() > 0);
    }

    /** As on the owner, nobody waits for a send that has taken longer than the limit. */
    private synchronized long seenNanos(long startNanos) {
        long oldestNanos = System.nanoTime() - settings.sendWait().toNanos();
        sends.removeWhile(send -> send.wasAnsweredBefore(oldestNanos));
        return hasConfirmedSince(startNanos) ? oldestNanos : confirmedNanos;
    }

    @Override
    public synchronized Duration waitAtOwner() {
        Duration limit = settings.maxPollWait();
        return latestAdmittedNanos != null && System.nanoTime() - latestAdmittedNanos < limit.toNanos()
                ? limit
                : Duration.ZERO;
    }

    @Override
    public void awaitForStatistics(long startNanos) {
        if (!settings.statisticsWait().isZero()) {
            awaitApplied(startNanos, settings.statisticsWait());
        }
    }

    @Override
    public SendBacks sendBacks() {
        return sendBacks;
    }

    /** The limit runs from the start of each probe, so no reader waits once the owner's commit hangs. */
    private boolean awaitApplied(long startNanos, Duration limit) {
        if (!awaitProbe(startNanos, limit)) {
            return false;
        }
        probeIfNeeded(startNanos);
        return awaitProbe(startNanos, limit) && hasConfirmedSince(startNanos);
    }

    private void probeIfNeeded(long startNanos) {
        if (beginProbe(startNanos)) {
            var unused = probe().thenRunAsync(this::awaitSignals, link.workers())
                    .whenComplete((done, failure) -> endProbe());
        }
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
        unprobed = 0;
        probeStartNanos = System.nanoTime();
        return true;
    }

    private CompletableFuture<WireReader> probe() {
        SendRequest probe = new SendRequest(Step.COMMIT, Caller.management(link.vpnName()), null, null, new WorkUnit());
        return link.request(ServiceId.SEND, probe.encode(link, List.of()));
    }

    /** The owner answers a read of snapshots only after it has signalled the live subscribers of earlier messages. */
    private void awaitSignals() {
        RoutedManagement.over(link).administration().snapshot("");
    }

    private synchronized void endProbe() {
        sends.removeWhile(send -> send.wasAnsweredBefore(confirmedNanos));
        confirmedNanos = probeStartNanos;
        probedSinceNanos = null;
        probeEndNanos = System.nanoTime();
        notifyAll();
    }

    private synchronized boolean hasConfirmedSince(long startNanos) {
        return probeEndNanos != null && probeEndNanos - startNanos >= 0;
    }

    private static boolean isBefore(@Nullable Long nanos, long startNanos) {
        return nanos != null && nanos - startNanos <= 0;
    }
}
