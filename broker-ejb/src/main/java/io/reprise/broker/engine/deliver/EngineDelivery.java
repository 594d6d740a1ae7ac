package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A message presented to a session, and how far its settlement is. Who wins the move out of {@code PRESENTED} settles it.
 * Thread-safe.
 */
public final class EngineDelivery implements Delivery {
    /** How far the settlement is; see docs/state-machine.md. */
    public enum Settlement {
        /** The application has it. */
        PRESENTED,
        /** In a unit handed over, outcome open. */
        SETTLING,
        /** In a unit handed over, to fail if that is rejected. */
        SETTLING_ELSE_FAIL,
        /** Its attempt failed; on its way to be counted and offered again. */
        FAILING,
        /** Acknowledged, failed, released, or taken away: nothing more can be done with it. */
        SETTLED;

        /** Where it may go from here. */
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
    private final Outlook outlook;

    /** Set when it is sent to a remote consumer. */
    private volatile @Nullable Runnable onOutcome;

    private volatile boolean enlisted;
    private volatile boolean voided;

    private volatile OptionalInt strikesAfterLoss = OptionalInt.empty();

    private volatile BatchRole batchRole = BatchRole.NONE;
    /** What must be in the log before it is presented; null if nothing must. */
    private final @Nullable Announcement mark;
    /** Application code has it, or has had it: a failure counts. */
    private volatile boolean presented;

    private volatile long presentedNanos;
    /** The log says that it was presented, or is about to. */
    private volatile boolean marked;
    /** Its consumer wants no further attempt at it. */
    private volatile boolean rejected;
    /** It was failed or released. Set before the settlement moves, so that the loser of that race sees it. */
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
            Outlook outlook,
            @Nullable Announcement mark) {
        this.mark = mark;
        this.session = session;
        this.token = session.context().tokens().next();
        this.ref = ref;
        this.slot = slot;
        this.groupMsgId = groupMsgId;
        this.message = message;
        this.spooledTimeMillis = spooledTimeMillis;
        this.expirationMillis = expirationMillis;
        this.deliveryCount = outlook.attempts() + 1;
        this.outlook = outlook;
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public Message message() {
        return Objects.requireNonNull(message, "The content of a sent delivery is not retained");
    }

    /** Moves the content to the returned object. */
    SentDelivery detachContent() {
        SentDelivery sent = new SentDelivery(this, message());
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
        return Optional.ofNullable(slot.deadLetter());
    }

    /** One who is first makes the move; another than those of the table is a fault of ours. */
    private boolean move(Settlement from, Settlement to) {
        assert from.next().contains(to) : from + " to " + to;
        return settlement.compareAndSet(from, to);
    }

    @Override
    public void recordFailure(DeliveryFailure failure) {
        failures().record(msgId(), failure);
    }

    /** The recent exceptions on its endpoint. */
    public RecentFailures failures() {
        return session.failures();
    }

    /** What an acknowledgement of it names. */
    public AckRef ref() {
        return ref;
    }

    /** The message's directory slot on the endpoint. */
    public MessageSlot slot() {
        return slot;
    }

    /** How often its consumer lets it be delivered, and how long it waits after a failure, as said now. */
    public DeliveryPolicy policy() {
        return session.flow().policy();
    }

    /** Application code gets it now. Under the dispatch's monitor. */
    void presentNow() {
        presentedNanos = System.nanoTime();
        presented = true;
    }

    void sendNow(Runnable callback) {
        onOutcome = callback;
    }

    /** Its remote consumer has accepted it in a transaction. */
    void enlist() {
        enlisted = true;
    }

    boolean isEnlisted() {
        return enlisted;
    }

    boolean wasSent() {
        return onOutcome != null;
    }

    @Override
    public boolean doubted() {
        return outlook.suspect() || outlook.strikes().isPresent();
    }

    BatchRole batchRole() {
        return batchRole;
    }

    void batchRole(BatchRole role) {
        batchRole = role;
    }

    /** Presents it as the next message of a batch; false if it must not be presented. */
    boolean joinBatch(EngineDelivery previous) {
        batchRole = BatchRole.MEMBER;
        boolean joined = session.dispatch().handOver().present(this);
        if (joined) {
            previous.batchRole = BatchRole.MEMBER;
        }
        return joined;
    }

    boolean mustRunAlone() {
        return deliveryCount > 1 || doubted();
    }

    /** Whether it is one of several in a batch, whose failure is not counted. */
    public boolean isBatched() {
        return batchRole == BatchRole.MEMBER;
    }

    /** Whether the message may have been in flight when a server crashed. */
    public boolean isSuspect() {
        return outlook.suspect();
    }

    /** How often the message was the oldest open delivery of a link whose connection was lost. */
    int strikes() {
        return outlook.strikes().orElse(0);
    }

    /** Its connection has ended. It returns through the log, like a marked delivery. */
    void lost(int strikesNow) {
        strikesAfterLoss = OptionalInt.of(strikesNow);
        marked = true;
    }

    /** The strikes to store; empty unless its connection ended while it was open, or its batch failed. */
    public OptionalInt strikesAfterLoss() {
        return isBatched() ? OptionalInt.of(0) : strikesAfterLoss;
    }

    /** The reason to record if this attempt is the last. */
    public DeathReason deathReason() {
        if (rejected) {
            return DeathReason.REJECTED;
        }
        return strikesAfterLoss.isPresent() ? DeathReason.CONSUMER_LOST : DeathReason.REDELIVERY;
    }

    /** Like {@link #beginSettling}. A remote delivery is no longer open, even if the acknowledgement is void. */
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

    /** Whether application code has it, or has had it. */
    boolean wasPresented() {
        return presented;
    }

    /** What must be in the log before it is presented; null if nothing must. */
    @Nullable
    Announcement mark() {
        return mark;
    }

    /** The log is to say that it is presented before it is. */
    void announced() {
        marked = true;
    }

    /** When it was presented, by {@link System#nanoTime}. */
    public long presentedNanos() {
        return presentedNanos;
    }

    /** Whether the application has it and has done nothing about it yet. */
    public boolean isPresented() {
        return settlement.get() == Settlement.PRESENTED;
    }

    /**
     * The committer is about to mark it in the log; false if that is not needed any more. Who gives it back afterwards finds it
     * marked: of the two, one sees the other's step.
     */
    public boolean beginMarking() {
        if (marked || !isPresented() || batchRole.isShareable()) {
            return false;
        }
        marked = true;
        // In a unit by now: if that is rejected the application has it again, and it must be marked then.
        marked = isPresented();
        return marked;
    }

    /** The mark could not be written. */
    public void notMarked() {
        marked = false;
    }

    /** Whether its mark is in the log, or may be. */
    boolean isMarked() {
        return marked;
    }

    /** Whether its message was delivered anew since: as {@link HandOver} says. */
    public boolean isOvertaken() {
        return session.isOvertaken(this);
    }

    /** Whether a replay voided it, and its restored message was then delivered again. Takes no lock otherwise. */
    public boolean isOvertakenAfterReplay() {
        return voided && isOvertaken();
    }

    /** Records that the start or end of a replay took its message away. */
    void markVoided() {
        voided = true;
    }

    /** Returns the redelivery settings that its consumer overrides. */
    public RedeliveryOverride redeliveryOverride() {
        return session.flow().redeliveryOverride();
    }

    /** Whether its consumer is an AMQP or MQTT client. */
    public boolean isRemote() {
        return session().isRemote();
    }

    EngineSession session() {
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

    /** Begins to settle it; false if that was done before. */
    public boolean beginSettling() {
        return move(Settlement.PRESENTED, Settlement.SETTLING);
    }

    /**
     * The attempt failed: it is to be counted, and offered again; uncounted if nobody has seen it. With a unit still open that must wait: it is void if the unit
     * is stored. The second of two does nothing.
     */
    public PendingOutcome fail() {
        return end(false);
    }

    /** Returns the message without counting an attempt, unless it is already being settled. */
    void release() {
        if (beginReleasing()) {
            session.dispatch().handOver().release(this);
        }
    }

    /** As {@link #fail}, and there is to be no further attempt. */
    public PendingOutcome reject() {
        return end(true);
    }

    private PendingOutcome end(boolean forGood) {
        returned = true;
        if (!presented && !wasSent()) {
            release();
        } else if (move(Settlement.PRESENTED, Settlement.FAILING)) {
            rejected = forGood;
            session.returning(this);
            reportOutcome();
            return session.count(this);
        } else if (move(Settlement.SETTLING, Settlement.SETTLING_ELSE_FAIL)) {
            session.returning(this);
        } else if (NOT_RETURNED.contains(settlement())) {
            // Its unit was rejected between the two moves above.
            return end(forGood);
        }
        reportOutcome();
        return PendingOutcome.done();
    }

    /** Whether its consumer wants no further attempt at it, whatever its policy. */
    public boolean isRejected() {
        return rejected;
    }

    /** The unit it was in was rejected: the application still has it, or has let go of it meanwhile. Any thread. */
    public void settlingFailed() {
        if (move(Settlement.SETTLING, Settlement.PRESENTED)) {
            session.presentedAgain(this);
        } else if (move(Settlement.SETTLING_ELSE_FAIL, Settlement.FAILING)) {
            // The failing thread may not have marked it yet, and a count returns only a message that is marked as
            // failed.
            session.returning(this);
            session.countSoon(this);
        }
    }

    /**
     * Its failed attempt could not be stored, or its mark not taken back: the message is offered again nevertheless. Any thread.
     *
     * @param counts whether the attempt counts
     */
    public void returnNotStored(boolean counts) {
        session.returnUnstored(this, counts);
    }

    /** Settled for good; whether this call did it. */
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
