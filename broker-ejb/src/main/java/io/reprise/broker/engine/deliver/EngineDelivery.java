package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.RecentFailures;
import io.reprise.broker.engine.deliver.state.BatchRole;
import io.reprise.broker.engine.deliver.state.ClaimInfo;
import io.reprise.broker.engine.deliver.state.PendingDeliveryMark;
import io.reprise.broker.engine.deliver.state.Submission;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.ReplayScope;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.AnnotatedDelivery;
import io.reprise.broker.model.spi.consumer.DeliveryEnding;
import io.reprise.broker.model.spi.consumer.EndpointDelivery;
import io.reprise.broker.model.spi.consumer.ExplainableDelivery;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A message delivered to a session, and the state of its settlement. It is <em>presented</em> when it reaches
 * application code, and <em>marked</em> when the log records that, so that the attempt counts after a crash. The thread
 * that wins the transition out of {@code PRESENTED} settles it. Thread-safe.
 */
public final class EngineDelivery implements Delivery, AnnotatedDelivery, EndpointDelivery, ExplainableDelivery {
    /** The state of the settlement; see docs/reference/state-machine.md. */
    public enum Settlement {
        /** The application holds the delivery, and has not settled it. */
        PRESENTED,
        /** Part of a submitted work unit whose outcome is pending. */
        SETTLING,
        /** Failed while its work unit was pending. The failure takes effect only if that work unit is rejected. */
        SETTLING_ELSE_FAIL,
        /** The attempt has failed. The count is being stored, and the message will then be offered again. */
        FAILING,
        /** Acknowledged, failed, released, or taken away: nothing more can be done with it. */
        SETTLED;

        public Set<Settlement> next() {
            return switch (this) {
                case PRESENTED -> EnumSet.of(SETTLING, FAILING, SETTLED);
                case SETTLING -> EnumSet.of(PRESENTED, SETTLING_ELSE_FAIL, SETTLED);
                case SETTLING_ELSE_FAIL -> EnumSet.of(FAILING, SETTLED);
                case FAILING -> EnumSet.of(SETTLED);
                case SETTLED -> EnumSet.noneOf(Settlement.class);
            };
        }
    }

    private static final Set<Settlement> NOT_RETURNED = EnumSet.of(Settlement.PRESENTED, Settlement.SETTLING);

    private final EngineSession session;
    private final long token;
    private final AckRef ref;
    private final MessageSlot slot;
    private final ReplicationGroupMsgId groupMsgId;
    private @Nullable Message message;
    private final long spooledTimeMillis;
    private final long expirationMillis;
    private final int deliveryCount;
    private final ClaimInfo claimInfo;
    private final AttemptResult result = new AttemptResult(this);
    private final ReplayScope replayScope;
    private final @Nullable DeadLetter deadLetter;
    private final @Nullable Consumption original;

    /** Set when it is sent to a remote consumer. */
    private volatile @Nullable Runnable onOutcome;

    private volatile boolean probe;
    private volatile boolean enlisted;
    private volatile boolean voided;

    private volatile BatchRole batchRole = BatchRole.NONE;
    private volatile OptionalInt sendsBefore = OptionalInt.empty();
    private volatile @Nullable Submission submission;
    /** The record to store in the log before presenting; null if none is needed. */
    private final @Nullable PendingDeliveryMark requiredMark;
    /** Whether the message was passed to application code, so that a failure counts as an attempt. */
    private volatile boolean presented;

    private volatile long presentedNanos;
    private volatile long sentMillis;
    /** Whether the delivery is marked as presented in the log, or is about to be. */
    private volatile boolean marked;
    /** Whether it was failed or released. Set before the state changes, so that the loser of a race sees it. */
    private volatile boolean returned;

    private final AtomicReference<Settlement> settlement = new AtomicReference<>(Settlement.PRESENTED);

    EngineDelivery(
            EngineSession session,
            AckRef ref,
            MessageSlot slot,
            ReplicationGroupMsgId groupMsgId,
            Message message,
            long spooledTimeMillis,
            long expirationMillis,
            ClaimInfo claimInfo,
            @Nullable PendingDeliveryMark requiredMark) {
        this.requiredMark = requiredMark;
        this.session = session;
        this.token = session.context().tokens().next();
        this.ref = ref;
        this.slot = slot;
        this.groupMsgId = groupMsgId;
        this.message = message;
        this.spooledTimeMillis = spooledTimeMillis;
        this.expirationMillis = expirationMillis;
        this.deliveryCount = claimInfo.attempts() + 1;
        this.claimInfo = claimInfo;
        this.replayScope = session.dispatch().redo().replay().scopeOf(ref.generation());
        this.deadLetter = session.dispatch().redo().deadLetter(slot);
        this.original = session.dispatch().redo().original(slot.msgId());
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public Message message() {
        return Objects.requireNonNull(message, "The content of a sent delivery is not retained");
    }

    /** Returns the message and forgets it, so that its content is not kept in memory while the delivery is unsettled. */
    public Message detachContent() {
        Message sent = message();
        message = null;
        return sent;
    }

    @Override
    public int replay() {
        return AckRef.replayOf(ref.generation());
    }

    @Override
    public long msgId() {
        return ref.msgId();
    }

    @Override
    public ReplicationGroupMsgId replicationGroupMsgId() {
        return groupMsgId;
    }

    @Override
    public long spooledTimeMillis() {
        return spooledTimeMillis;
    }

    @Override
    public long expirationMillis() {
        return expirationMillis;
    }

    @Override
    public int deliveryCount() {
        return deliveryCount;
    }

    @Override
    public Optional<DeadLetter> deadLetter() {
        return Optional.ofNullable(deadLetter);
    }

    /** Returns the acknowledgement that a redo repeats with it; null for other deliveries. */
    public @Nullable Consumption original() {
        return original;
    }

    /** Whether its endpoint's consumers can process another message at the same time. Takes no lock. */
    public boolean isConcurrent() {
        return session.flow().isConcurrent()
                || session.flow().sessions().size() > 1
                || session.dispatch().hasCompetingFlows();
    }

    /** Returns the scope of the replay that delivers it; the default one for other deliveries. */
    public ReplayScope replayScope() {
        return replayScope;
    }

    /** Notes that its shared transaction is reported as committed, although the slot has not been read yet. */
    public void reportedCommitted() {
        if (replayScope.isSerial()) {
            session.dispatch().redo().reportedCommitted(this);
        }
    }

    /** Changes the settlement atomically, and returns false if another thread changed it first. */
    private boolean transition(Settlement from, Settlement to) {
        assert from.next().contains(to) : from + " to " + to;
        return settlement.compareAndSet(from, to);
    }

    @Override
    public String endpointName() {
        return session.dispatch().config().name();
    }

    @Override
    public byte[] annotations() {
        return claimInfo.annotations();
    }

    @Override
    public void annotate(byte[] replacement) {
        session.dispatch().remoteReturns().annotate(this, replacement);
    }

    @Override
    public void recordFailure(DeliveryFailure failure) {
        result.recordFailure(failure);
        failures().record(msgId(), failure);
    }

    @Override
    public void recordEnding(DeliveryEnding ending) {
        result.recordEnding(ending);
    }

    public AttemptResult result() {
        return result;
    }

    /** Whether it was given to a paused bean, to see whether that works again. */
    public boolean isProbe() {
        return probe;
    }

    public void markProbe() {
        probe = true;
    }

    /** A crash does not count against a probe, unless its message may have caused the previous crash too. */
    private boolean isExemptFromMark() {
        return probe && !isSuspect();
    }

    public HistoryNote.Client consumer() {
        return session.flow().consumer();
    }

    public RecentFailures failures() {
        return session.failures();
    }

    public AckRef ref() {
        return ref;
    }

    public MessageSlot slot() {
        return slot;
    }

    public DeliveryPolicy policy() {
        return session.flow().policy();
    }

    /** Records that the message is being passed to application code. Called under the dispatch monitor. */
    void recordPresented() {
        presentedNanos = System.nanoTime();
        session.recordProgress();
        presented = true;
    }

    void recordSent(Runnable callback) {
        sentMillis = session.context().clock().millis();
        onOutcome = callback;
    }

    /** Returns since when its consumer has had it without taking or settling another message. */
    long idleSinceMillis() {
        return Math.max(sentMillis, session.progressMillis());
    }

    /** Records that the remote consumer has accepted the delivery in a transaction. */
    public void enlist() {
        enlisted = true;
        session.recordProgress();
    }

    boolean isEnlisted() {
        return enlisted;
    }

    boolean wasSent() {
        return onOutcome != null;
    }

    @Override
    public boolean doubted() {
        return claimInfo.suspect() || claimInfo.strikes().isPresent();
    }

    public BatchRole batchRole() {
        return batchRole;
    }

    void batchRole(BatchRole role) {
        batchRole = role;
    }

    /** Passes the delivery to the application as the next message of a batch. Returns false if the application must not get it. */
    public boolean joinBatch(EngineDelivery previous) {
        batchRole = BatchRole.MEMBER;
        boolean joined = session.dispatch().sessionDispatcher().present(this);
        if (joined) {
            previous.batchRole = BatchRole.MEMBER;
        }
        return joined;
    }

    /** If it has extended a recovery's batch, how many messages that transaction had sent by then. */
    public OptionalInt sendsBefore() {
        return sendsBefore;
    }

    public void sendsBefore(int messages) {
        sendsBefore = OptionalInt.of(messages);
    }

    /** Notes that its transaction begins to commit. The broker does not see when a remote consumer begins its work. */
    public void submitted(int acknowledgements) {
        if (presented && original == null) {
            submission = new Submission(presentedNanos, System.nanoTime(), acknowledgements);
        }
    }

    public @Nullable Submission submission() {
        return submission;
    }

    public boolean mustRunAlone() {
        return deliveryCount > 1 || doubted();
    }

    /** Whether it is one of several in a batch, whose failure is not counted. */
    public boolean isBatched() {
        return batchRole == BatchRole.MEMBER;
    }

    /** Whether the message may have been in flight when a server crashed. */
    public boolean isSuspect() {
        return claimInfo.suspect();
    }

    /** Returns how often the message was the oldest unsettled one on a lost connection (docs/guarantees.md). */
    public int strikes() {
        return claimInfo.strikes().orElse(0);
    }

    /** See {@link RemoteReturns#returnDoubted}. */
    public void returnDoubted(boolean strike, boolean wasProbe) {
        session.dispatch().remoteReturns().returnDoubted(this, strike, wasProbe);
    }

    /** Records that the connection has ended. The message is offered again only after the log has recorded that. */
    void connectionLost(int newStrikes) {
        result.recordLostConnection(newStrikes);
        marked = true;
    }

    /** Like {@link #beginSettling}, and tells a remote consumer's connection that the delivery has an outcome, even on false. */
    boolean beginAcknowledging() {
        boolean begun = beginSettling();
        reportOutcome();
        return begun;
    }

    private void reportOutcome() {
        Runnable callback = onOutcome;
        if (callback != null) {
            callback.run();
        }
    }

    /** Returns whether the message was passed to application code. */
    boolean wasPresented() {
        return presented;
    }

    @Nullable
    PendingDeliveryMark requiredMark() {
        return isExemptFromMark() ? null : requiredMark;
    }

    /** Records that the delivery is being marked in the log before it is presented. */
    void setMarked() {
        marked = true;
    }

    /** Returns the {@link System#nanoTime} at which the delivery was presented to the application. */
    public long presentedNanos() {
        return presentedNanos;
    }

    /** Returns whether the application holds the delivery and has not begun to settle it. */
    public boolean isPresented() {
        return settlement.get() == Settlement.PRESENTED;
    }

    /**
     * Called before the commit thread marks the delivery in the log. Returns false if no mark is needed any more. In a
     * race with a thread that gives the delivery back, at least one of the two sees the other's change.
     */
    public boolean beginMarking() {
        if (marked || !isPresented() || batchRole.isShareable() || isExemptFromMark()) {
            return false;
        }
        marked = true;
        // A settlement may have begun meanwhile. If its work unit is rejected, the delivery is marked then.
        marked = isPresented();
        return marked;
    }

    /** Records that the mark could not be written. */
    public void clearMarked() {
        marked = false;
    }

    /** Returns whether the mark is in the log, or may be. */
    boolean isMarked() {
        return marked;
    }

    /** Returns whether the message has since been delivered again; see {@link SessionDispatcher}. */
    public boolean wasClaimedAgain() {
        return session.wasClaimedAgain(this);
    }

    /** Whether an administrator's action waits for this attempt to end. */
    public boolean hasPendingAction() {
        return session.dispatch().reservations().pendingAction(msgId()).isPresent();
    }

    /** Whether the start or end of a replay removed its message from the endpoint. */
    public boolean isVoided() {
        return voided;
    }

    void markVoided() {
        voided = true;
    }

    public RedeliveryOverride redeliveryOverride() {
        return session.flow().redeliveryOverride();
    }

    /** Whether another message may be waiting until this one's acknowledgement is stored. */
    public boolean holdsBackOthers() {
        return session.dispatch().sessionDispatcher().awaitsAcknowledgements(session)
                || session.dispatch().redo().awaits(msgId());
    }

    /** Whether its consumer is an AMQP or MQTT client. */
    public boolean isRemote() {
        return session().isRemote();
    }

    /** Whether its consumer runs outside the server: a remote client, a polling HTTP consumer or a webhook. */
    public boolean leavesServer() {
        return isRemote() || session.flow().isOverHttp();
    }

    public EngineSession session() {
        return session;
    }

    /** Whether it was failed or released, so that its message may have been delivered again. */
    public boolean wasReturned() {
        return returned;
    }

    /** Begins to release it; false if it is being settled already. */
    boolean beginReleasing() {
        returned = true;
        return beginSettling();
    }

    /** Begins to settle the delivery. Returns false if its settlement has already begun. */
    public boolean beginSettling() {
        return transition(Settlement.PRESENTED, Settlement.SETTLING);
    }

    /**
     * Fails the attempt, so that it is counted and the message is offered again. A delivery that was never presented to
     * the application is not counted. If a work unit with its acknowledgement is pending, the failure takes effect only
     * if that unit is rejected. A second call does nothing.
     */
    public PendingOutcome fail() {
        return end(false);
    }

    /** Returns the message without counting an attempt, unless it is already being settled. */
    public void release() {
        if (beginReleasing()) {
            session.dispatch().sessionDispatcher().release(this);
        }
    }

    /** Like {@link #fail}, but prevents further attempts. */
    public PendingOutcome reject() {
        return end(true);
    }

    private PendingOutcome end(boolean reject) {
        returned = true;
        if (!presented && !wasSent()) {
            release();
        } else if (transition(Settlement.PRESENTED, Settlement.FAILING)) {
            result.recordRejection(reject);
            failures()
                    .recordEnding(
                            slot,
                            claimInfo.attempts(),
                            result.ending().by(session.flow().clientName()));
            session.markFailed(this);
            reportOutcome();
            return session.storeFailedAttempt(this);
        } else if (transition(Settlement.SETTLING, Settlement.SETTLING_ELSE_FAIL)) {
            session.markFailed(this);
        } else if (NOT_RETURNED.contains(settlement())) {
            // The work unit was rejected between the two transitions above.
            return end(reject);
        }
        reportOutcome();
        return PendingOutcome.done();
    }

    /**
     * Handles the rejection of the work unit that acknowledged this delivery. The application holds it again, unless it
     * has failed it meanwhile. Thread-safe.
     */
    public void settlingFailed() {
        if (transition(Settlement.SETTLING, Settlement.PRESENTED)) {
            session.acknowledgementRejected(this);
        } else if (transition(Settlement.SETTLING_ELSE_FAIL, Settlement.FAILING)) {
            // The thread that failed it may not have recorded that yet. Without it, the message would not be offered
            // again.
            session.markFailed(this);
            session.storeFailedAttemptAsync(this);
        }
    }

    /**
     * Offers the message again after its failure ({@code counts}) or the withdrawal of its mark could not be stored.
     * Thread-safe.
     */
    public void returnNotStored(boolean counts) {
        session.requeueAfterFailedWrite(this, counts);
    }

    /** Moves the delivery to its final state, and returns whether this call did so. */
    public boolean settle() {
        Settlement before = settlement.getAndSet(Settlement.SETTLED);
        if (before == Settlement.SETTLING && !returned) {
            session.context().tokens().remove(token);
        }
        return before != Settlement.SETTLED;
    }

    public Settlement settlement() {
        return Objects.requireNonNull(settlement.get());
    }

    @Override
    public String toString() {
        return "delivery of message " + ref.msgId() + ", attempt " + deliveryCount + ", " + settlement;
    }
}
