package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.log.MessageSlot;
import java.util.EnumSet;
import java.util.Set;

/** A message on one endpoint, and what clients and administrators have done with it there. */
final class AuditedMessage {
    final AuditedSend sent;
    final MessageSlot slot;

    /** The number of the replay that added it, or 0. */
    final int replay;

    /** The expiry time, or 0 if it does not expire. */
    final long expiresMillis;

    /** The property by which a newer value replaces it; empty if there is none. */
    String lastValueKey = "";

    /** The removals that a consumer or an administrator has asked for. */
    final Set<RemovalCause> requested = EnumSet.noneOf(RemovalCause.class);

    /** Whether an administrator has asked for its deletion, rather than only for a move. */
    boolean deletable;

    int deliveries;

    /** When it was published or moved to the endpoint. */
    long arrivedMillis;

    /** The step in which it left the endpoint. */
    int leftStep = Integer.MAX_VALUE;

    AuditedMessage(AuditedSend sent, MessageSlot slot, int replay, long expiresMillis) {
        this.sent = sent;
        this.slot = slot;
        this.replay = replay;
        this.expiresMillis = expiresMillis;
    }

    boolean isCopy() {
        return replay > 0;
    }

    @Override
    public String toString() {
        return (isCopy() ? "replayed #" : "#") + sent.send.number() + " (id " + slot.msgId() + ")";
    }
}
