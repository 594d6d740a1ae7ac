package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ledger's record of a message on one endpoint. Where the guarantees allow several outcomes, it keeps a range. */
final class ExpectedCopy {
    /** The order of delivery within one priority. */
    static final Comparator<ExpectedCopy> POSITION =
            Comparator.<ExpectedCopy, Boolean>comparing(copy -> !copy.replayed).thenComparingLong(copy -> copy.msgId);

    final EndpointLedger endpoint;
    final ConfirmedMessage sent;
    final int priority;

    /** The endpoints from which it was dead-lettered and to which it has not been retried, oldest first. */
    final List<String> origins = new ArrayList<>();

    /** The endpoint of its first dead-lettering, which the broker lists; empty before that. */
    String firstOrigin = "";

    /** The message id. For a moved message, it is 0 until the broker lists the message. */
    long msgId;

    boolean replayed;

    /** Whether it waited when the running replay started, and is delivered among that replay's copies. */
    boolean merged;

    /** Its position in a replay that follows the order of consumption, from 1; otherwise 0. */
    int redoRank;

    ConsumedSteps.@Nullable Recovery recovery;
    /** Whether an administrator moved it here, which ended its schedule key. */
    boolean moved;

    boolean present = true;

    /** Whether a newer message with its last-value key replaces it. */
    boolean isCurrentValue;

    /** The broker's last listing of the message, or null if it has not been listed yet. */
    @Nullable
    MessageView view;

    /** The step in which it last became available. */
    int sinceStep;

    /** The expiry time, or 0 if the message does not expire. */
    long expiresMillis;

    /** It must not be delivered before this time. */
    long notBeforeMillis;

    /** It must be available from this time on. */
    long dueMillis;

    /** Whether its last failure may have had a redelivery delay, so that it takes turns with untried messages. */
    boolean mayBeDelayedRetry;

    int minAttempts;
    int maxAttempts;

    /** The attempts that are certainly in the log. */
    int storedAttempts;

    /** Whether it was open when a remote connection ended without an orderly close. */
    boolean doubted;

    int minStrikes;
    int maxStrikes;

    /** The step in which a lost connection last counted as an attempt. */
    int lostStep = -1;

    /** Whether a lost connection used up its last attempt on its first endpoint. */
    boolean consumerLost;

    boolean originDeleted;

    /** The clients that have acknowledged it in a prepared transaction. */
    final List<Client> preparedBy = new ArrayList<>();

    /** Whether a database transaction has acknowledged it in a slot, and not ended. */
    boolean inLockedSlot;

    /** The step in which a remote consumer last accepted it in a transaction, which lets the next delivery begin. */
    int enlistedStep = -1;

    /** The step in which a consumer last rejected it. */
    int rejectedStep = -1;

    /** A bean's rejection outlasts its step, but not a restart or a replay. */
    int rejectedByBeanStep = -1;

    /** The step in which the broker became obliged to dead-letter the message. */
    int deadLetterDueStep = -1;

    /** Whether a replay voided a delivery of it. The broker may count that attempt only in memory. */
    boolean voided;

    @Nullable
    OpenDelivery holder;

    private ExpectedCopy(EndpointLedger endpoint, ConfirmedMessage sent) {
        this.endpoint = endpoint;
        this.sent = sent;
        this.priority =
                endpoint.settings.respectMsgPriorityEnabled() ? sent.send().priority() : Message.DEFAULT_PRIORITY;
        this.sinceStep = endpoint.ledger.step();
    }

    static ExpectedCopy published(EndpointLedger endpoint, ConfirmedMessage sent, long expiresMillis) {
        ExpectedCopy copy = new ExpectedCopy(endpoint, sent);
        copy.msgId = sent.msgId();
        copy.expiresMillis = expiresMillis;
        copy.arrive(sent.deliveryTimeMillis());
        return copy;
    }

    /** Creates a replayed copy, whose time to live starts when the broker adds it to the endpoint. */
    static ExpectedCopy replayed(EndpointLedger endpoint, ConfirmedMessage sent) {
        ExpectedCopy copy = new ExpectedCopy(endpoint, sent);
        copy.msgId = sent.msgId();
        copy.replayed = true;
        copy.waitUntil(sent.deliveryTimeMillis());
        return copy;
    }

    /** Makes it the copy of a consumed message, which is not delayed and which no key replaces. */
    void redo(int rank) {
        redoRank = rank;
        moved = true;
        waitUntil(0);
    }

    ExpectedCopy deadLetteredTo(EndpointLedger queue) {
        ExpectedCopy copy = new ExpectedCopy(queue, sent);
        copy.origins.addAll(origins);
        copy.origins.add(endpoint.name);
        copy.firstOrigin = firstOrigin.isEmpty() ? endpoint.name : firstOrigin;
        copy.originDeleted = originDeleted;
        copy.consumerLost = firstOrigin.isEmpty()
                && lostStep == endpoint.ledger.step()
                && deadLetterDueStep == lostStep
                && !isExpired();
        copy.expiresMillis = expiry(queue, 0);
        copy.arrive(0);
        return copy;
    }

    ExpectedCopy retriedTo(EndpointLedger origin) {
        ExpectedCopy copy = new ExpectedCopy(origin, sent);
        copy.origins.addAll(origins.subList(0, origins.size() - 1));
        copy.firstOrigin = firstOrigin;
        // The sender's times do not apply to a message that is still a dead letter.
        boolean dead = !copy.origins.isEmpty();
        copy.expiresMillis = expiry(origin, dead ? 0 : sent.send().ttlMillis());
        copy.arrive(dead ? 0 : sent.deliveryTimeMillis());
        return copy;
    }

    /** A moved message is no longer a dead letter, and its times start again. */
    ExpectedCopy movedTo(EndpointLedger queue) {
        ExpectedCopy copy = new ExpectedCopy(queue, sent);
        copy.moved = true;
        copy.expiresMillis = expiry(queue, sent.send().ttlMillis());
        copy.arrive(sent.deliveryTimeMillis());
        return copy;
    }

    /** Returns when a message that arrives now expires, or 0. */
    static long expiry(EndpointLedger endpoint, long ttlMillis) {
        return Stream.of(
                        ttlMillis == 0 ? endpoint.settings.defaultTtl().toMillis() : ttlMillis,
                        endpoint.settings.maxTtl().toMillis())
                .filter(millis -> millis > 0 && endpoint.settings.respectTtlEnabled())
                .min(Long::compare)
                .map(millis -> endpoint.ledger.nowMillis() + millis)
                .orElse(0L);
    }

    private void arrive(long deliveryTimeMillis) {
        waitUntil(Math.max(
                deliveryTimeMillis, now() + endpoint.settings.deliveryDelay().toMillis()));
    }

    void waitUntil(long millis) {
        notBeforeMillis = millis;
        dueMillis = millis;
    }

    void voidDelivery() {
        if (holder != null) {
            maxAttempts = holder.delivery.deliveryCount();
        }
        voided |= isTaken();
        doubted = false;
        minStrikes = 0;
        holder = null;
    }

    /** Records a crash, after which only the attempts in the log are certain if a delivery was voided. */
    void loseCountsInMemory() {
        if (voided) {
            minAttempts = Math.min(minAttempts, storedAttempts);
        }
    }

    private long now() {
        return endpoint.ledger.nowMillis();
    }

    /** Whether it comes first within one priority. A replay's copy and a kept message with a lower id have no order, unless that is merged. */
    boolean precedes(ExpectedCopy other) {
        // If its transaction failed in this step, the other may have been sent while this one was still taken.
        return enlistedStep != endpoint.ledger.step()
                && msgId != 0
                && (other.redoRank == 0 || redoRank < other.redoRank)
                && (merged || POSITION.compare(this, other) < 0)
                && (other.msgId == 0 || msgId < other.msgId);
    }

    boolean isExpired() {
        return expiresMillis != 0 && now() >= expiresMillis && endpoint.settings.respectTtlEnabled();
    }

    boolean isTaken() {
        return holder != null || !preparedBy.isEmpty();
    }

    /**
     * Returns the open sessions whose delivery of the message has not ended, because it is unsettled or only prepared.
     */
    Stream<Client> deliveringSessions() {
        return Stream.concat(Stream.ofNullable(holder).map(held -> held.client), preparedBy.stream())
                .filter(client -> client.binding.clients.contains(client));
    }

    boolean isListedAs(MessageState state) {
        return view != null && view.state() == state;
    }

    /** Whether the broker may dead-letter it instead of delivering it. */
    boolean mayBeDeadLettered() {
        return !isTaken()
                && (isExpired()
                        || endpoint.policy().isExhausted(maxAttempts)
                        || rejectedStep == endpoint.ledger.step()
                        || rejectedByBeanStep >= 0
                        || isListedAs(MessageState.HELD));
    }

    /** Whether a bean has rejected it as a dead letter that has nowhere to go. It then stays. */
    boolean isKeptAfterRejection() {
        return rejectedByBeanStep >= 0
                && !origins.isEmpty()
                && endpoint.settings.deadMsgQueue().isEmpty();
    }

    /** Whether the message's own state allows it to be delivered. */
    boolean isAvailable() {
        return !isTaken() && !mayBeDeadLettered() && now() >= dueMillis;
    }

    /** Whether it has failed or was released, and may still be waiting for its next attempt. */
    boolean isBackingOff() {
        return (maxAttempts > 0 || dueMillis > notBeforeMillis) && now() < dueMillis;
    }

    /** Whether it waits for the replay to add it, or for the replay's end. */
    boolean awaitsReplay() {
        return endpoint.replay != null
                && endpoint.replay.holdsBack
                && (merged ? msgId == 0 || msgId > endpoint.replay.cursorMsgId : !replayed || view == null);
    }

    @Override
    public String toString() {
        return (replayed ? "replayed #" : "#") + sent.send().number() + " on " + endpoint.name + " ("
                + (view == null ? "not listed" : view.state().text()) + ")";
    }
}
