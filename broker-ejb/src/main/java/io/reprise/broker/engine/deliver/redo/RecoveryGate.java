package io.reprise.broker.engine.deliver.redo;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineSession;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.WorkOrder;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the endpoints of one recovery may deliver: only the copies of its replays, and in a serial recovery one original
 * transaction at a time or one batch of them [LOG.md L45, L51]. It decides without a lock, so each endpoint can ask under its own monitor.
 */
public final class RecoveryGate {

    private final String label;
    private final Map<EndpointRedo, Integer> generations;
    private final int batchSize;
    private final AtomicLong highestCommitted = new AtomicLong();
    private final AtomicReference<@Nullable EngineSession> lastCommitter = new AtomicReference<>();
    private volatile boolean resumed;
    private volatile String unfinishedCommits = "";
    private volatile @Nullable Consumption overtaken;
    private volatile @Nullable EngineRedoBatch latestBatch;

    /**
     * @param label names the recovery
     * @param generations the replay of each endpoint; empty to deliver nothing
     * @param batchSize the most messages in a batch; 0 for no batches
     */
    public RecoveryGate(String label, Map<EndpointRedo, Integer> generations, int batchSize) {
        this.batchSize = batchSize;
        this.label = label;
        this.generations = generations;
    }

    public String label() {
        return label;
    }

    /** Returns the first work that a serial recovery has not redone, if that is known. */
    public Optional<Consumption> head() {
        return Optional.ofNullable(after(0)).map(step -> step.original);
    }

    /** Returns work that failed while later work committed, so that the order is lost. */
    public Optional<Consumption> overtaken() {
        return Optional.ofNullable(overtaken);
    }

    /** Whether a bean's database may still be committing what the broker has committed. */
    public boolean isCommitting() {
        return resumed || isCommitting(lastCommitter.get());
    }

    private static boolean isCommitting(@Nullable EngineSession session) {
        return session != null && session.beanCommit().unfinishedMsgId().isPresent();
    }

    /** Notes that an earlier owner of the VPN began the redo, and may have left a commit unfinished. */
    public void markResumed() {
        resumed = generations.keySet().stream()
                .anyMatch(endpoint -> endpoint.replay().scope().isSerial());
    }

    /**
     * Asks the transaction managers if no session is left to report the end of the last commit.
     *
     * @param unfinished describes the commits that they have yet to finish; empty for none. It may block
     */
    public void checkAbandonedCommit(Supplier<String> unfinished) {
        EngineSession session = lastCommitter.get();
        boolean abandoned = resumed || (session != null && session.isClosed() && isCommitting(session));
        String found = abandoned ? unfinished.get() : "";
        unfinishedCommits = found;
        if (abandoned && found.isEmpty()) {
            lastCommitter.compareAndSet(session, null);
            resumed = false;
        }
    }

    /** Describes the commit that keeps the next transaction waiting, unless it is just running. Must be called outside every monitor. */
    public Optional<String> describeUnfinishedCommit() {
        return Optional.of(unfinishedCommits)
                .filter(text -> !text.isEmpty())
                .or(() -> generations.keySet().stream()
                        .flatMap(endpoint -> endpoint.describeUnfinishedCommit().stream())
                        .findFirst());
    }

    boolean redoes(EndpointRedo endpoint) {
        return generations.getOrDefault(endpoint, -1) == endpoint.replay().generation();
    }

    int batchSize() {
        return batchSize;
    }

    void extending(EngineRedoBatch batch) {
        latestBatch = batch;
    }

    /** A step may begin before earlier ones have committed only if it was in their transaction the first time, or joins their batch. */
    boolean admits(EngineSession session, RedoStep offered) {
        EngineRedoBatch batch = latestBatch;
        RedoStep due = batch != null && batch.isTakingWith(session)
                ? batch.nextStep()
                : firstUntaken(holder -> mayShareTransaction(holder, session));
        return due == offered && !isCommitting() && overtaken == null;
    }

    /** A bean's session begins a transaction of its own, and so does a consumer that competes for the same messages. */
    private static boolean mayShareTransaction(EngineSession holder, EngineSession next) {
        boolean competes = holder.dispatch() == next.dispatch()
                && !holder.isEnded()
                && !holder.beanCommit().isBean()
                && !holder.flow().sharesClientSession(next.flow())
                && holder.flow().selector().equals(next.flow().selector());
        return holder == next
                ? !next.flow().isConcurrent()
                : !(competes
                        || holder.flow() == next.flow()
                        || next.beanCommit().isBean());
    }

    /** Begins at the end of an open batch, whose bean may receive a further message itself, as it did the first time. */
    private @Nullable RedoStep firstUntaken(Predicate<EngineSession> mayFollow) {
        EngineRedoBatch batch = latestBatch;
        RedoStep open = batch == null ? null : batch.openStep();
        RedoStep step = open == null ? after(0) : open;
        while (step != null) {
            EngineSession holder = step.holder();
            if (holder == null) {
                break;
            }
            RedoStep next = after(step.order());
            step = next != null && next.order() == WorkOrder.following(step.order()) && mayFollow.test(holder)
                    ? next
                    : null;
        }
        return step;
    }

    /** Returns the next unfinished step of all endpoints; null if a feeder may still add an earlier one. */
    @Nullable
    RedoStep after(long order) {
        RedoStep first = null;
        long knownOrder = Long.MAX_VALUE;
        for (EndpointRedo endpoint : generations.keySet()) {
            // Read before the steps, which the feeder adds first.
            knownOrder = Math.min(knownOrder, redoes(endpoint) ? endpoint.knownOrder() : 0);
            RedoStep next = endpoint.isSerial() ? endpoint.unfinishedAfter(order) : null;
            if (next != null && (first == null || next.order() < first.order())) {
                first = next;
            }
        }
        return first != null && first.order() <= knownOrder ? first : null;
    }

    /** Called while the step still counts as unfinished. */
    void committed(RedoStep step) {
        EngineDelivery delivery = step.delivery;
        RedoStep first = after(0);
        if (delivery != null) {
            lastCommitter.set(delivery.session());
            if (first != null && first != step && !first.ranBefore(delivery)) {
                overtaken = first.original;
            }
        }
        highestCommitted.accumulateAndGet(step.order(), Math::max);
    }

    void failed(RedoStep step) {
        if (step.order() < highestCommitted.get()) {
            overtaken = step.original;
        }
    }

    /** Signals a session that can take the next message. Must be called outside every monitor. */
    public void wakeNext() {
        RedoStep next = firstUntaken(holder -> true);
        for (EndpointRedo endpoint : generations.keySet()) {
            if (next != null && endpoint.access().config().id() == next.original.endpointId()) {
                endpoint.access().change(() -> {});
            }
        }
    }
}
