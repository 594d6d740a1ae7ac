package io.reprise.broker.it.continuity;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the events of a subscriber without an endpoint (see docs/snapshots.md). For each subject (topic), it must receive the snapshot
 * (last retained message) or the messages that it missed, then every later guaranteed message once and in order. It must never receive an
 * older message, and losses of direct messages must be reported. Only {@code DATA_RESYNC} excuses a gap. Not thread-safe.
 */
final class StreamCheck {
    private final String subscriberName;
    private final Map<String, State> subjects = new HashMap<>();

    private final boolean mayFallBehindHistory;

    /** The snapshots in mid-stream. They count when their {@code DATA_RESYNC} arrives, because only that moves the position. */
    private final List<JsonObject> resyncSnapshots = new ArrayList<>();

    private boolean isLive;
    private boolean recovering;
    private int snapshots;
    private int recovered;

    /**
     * The direct messages reported as discarded that no observed gap accounts for yet. The broker reports them per
     * stream, not per subject.
     */
    private long discards;

    /** The subscriber's progress on one subject. */
    private static final class State {
        private long epoch;
        private long seq;
        /** The publisher's number of the last message. */
        private int number;
        /**
         * Whether the subscriber has been receiving updates since the last message, so that any gap must be reported.
         */
        private boolean isContinuous;

        /** Whether a resynchronisation brought no snapshot of it, so that its next guaranteed message may follow a gap. */
        private boolean maySkip;
    }

    /** @param mayFallBehindHistory whether the history can lose messages, without which no resynchronisation may come in mid-stream */
    StreamCheck(String subscriberName, boolean mayFallBehindHistory) {
        this.mayFallBehindHistory = mayFallBehindHistory;
        this.subscriberName = subscriberName;
    }

    /** Records a new connection, which either recovers from the last position or starts afresh. */
    void onConnect(boolean recover) {
        recovering = recover;
        isLive = false;
        resyncSnapshots.clear();
        discards = 0;
        if (recover) {
            subjects.values().forEach(state -> state.isContinuous = false);
        } else {
            subjects.clear();
        }
    }

    void onStatus(String status) {
        if (isLive && mayFallBehindHistory && status.equals("DATA_RESYNC")) {
            resync();
        } else if (status.equals("DATA_SYNC") || status.equals("DATA_RESYNC")) {
            require(recovering, "unasked " + status);
            recovering = false;
            isLive = true;
        } else {
            require(resyncSnapshots.isEmpty(), "snapshots without DATA_RESYNC before " + status);
            isLive |= status.equals("LIVE");
        }
    }

    private void resync() {
        for (State state : subjects.values()) {
            state.isContinuous = false;
            state.maySkip = true;
        }
        resyncSnapshots.forEach(this::apply);
        resyncSnapshots.clear();
    }

    void onMessage(JsonObject message) {
        if (isLive && message.getString("message_type").equals("SNAPSHOT")) {
            require(mayFallBehindHistory, "a snapshot in mid-stream " + message);
            resyncSnapshots.add(message);
        } else {
            require(resyncSnapshots.isEmpty(), "snapshots without DATA_RESYNC before " + message);
            apply(message);
        }
    }

    private void apply(JsonObject message) {
        String subject = message.getString("subject");
        String type = message.getString("message_type");
        long epoch = message.getJsonNumber("epoch").longValue();
        long seq = message.getJsonNumber("seq").longValue();
        int number = Integer.parseInt(message.getString("content"));
        boolean guaranteed = message.getString("qos").equals("GUARANTEED");
        State previous = subjects.get(subject);
        State state = previous == null ? new State() : previous;
        switch (type) {
            case "SNAPSHOT" -> {
                snapshots++;
                long headEpoch = message.containsKey("head_epoch")
                        ? message.getJsonNumber("head_epoch").longValue()
                        : epoch;
                long headSeq = message.containsKey("head_seq")
                        ? message.getJsonNumber("head_seq").longValue()
                        : seq;
                require(previous == null || recovering || isLive, "a second snapshot " + message);
                require(
                        previous == null || headEpoch > state.epoch || headEpoch == state.epoch && headSeq >= state.seq,
                        "back behind " + state.seq + ": " + message);
                state.epoch = headEpoch;
                state.seq = headSeq;
                state.maySkip = false;
                state.isContinuous = false;
            }
            case "RECOVERED" -> {
                recovered++;
                require(
                        recovering && (guaranteed || message.getBoolean("retained", false)),
                        "not to be recovered " + message);
                if (guaranteed) {
                    requireNextSeq(previous, state, epoch, seq, message);
                } else {
                    require(previous == null || number > state.number, "a repeat of " + state.number + ": " + message);
                }
            }
            case "UPDATE" -> {
                require(previous == null || number > state.number, "older than " + state.number + ": " + message);
                if (guaranteed) {
                    requireNextSeq(previous, state, epoch, seq, message);
                }
                discards += message.getInt("discarded_before", 0);
                if (state.isContinuous) {
                    discards -= number - state.number - 1;
                    require(discards >= 0, "unreported loss after " + state.number + ": " + message);
                }
                state.isContinuous = true;
            }
            default -> require(false, "unknown " + message);
        }
        state.number = number;
        subjects.put(subject, state);
    }

    private void requireNextSeq(State previous, State state, long epoch, long seq, JsonObject message) {
        require(
                previous == null
                        || state.seq == 0
                        || epoch == state.epoch && (state.maySkip ? seq > state.seq : seq == state.seq + 1),
                "not after " + state.epoch + "/" + state.seq + ": " + message);
        state.epoch = epoch;
        state.seq = seq;
        state.maySkip = false;
    }

    /** Returns the {@code seq} of the subject's last known guaranteed message, or 0 if there is none. */
    long seq(String subject) {
        State state = subjects.get(subject);
        return state == null ? 0 : state.seq;
    }

    int snapshots() {
        return snapshots;
    }

    int recovered() {
        return recovered;
    }

    private void require(boolean condition, String fault) {
        if (!condition) {
            throw new AssertionError(subscriberName + " got what it must not: " + fault);
        }
    }
}
