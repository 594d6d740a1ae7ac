package io.reprise.broker.web.receive;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a consumer's unsettled messages, and the settlements since its last receive. A client that repeats a
 * settlement after a lost response gets the same result again. If two requests settle the same message concurrently,
 * only one takes effect. Thread-safe.
 */
final class HeldMessages {
    private final int limitMessages;
    private final long limitBytes;
    private final MemoryAccount memory;
    private final Map<String, Held> held = new LinkedHashMap<>();
    private final Map<String, Held> settling = new LinkedHashMap<>();
    private final Map<String, Settlement> settled = new LinkedHashMap<>();
    private long bytes;
    private long lastToken;

    HeldMessages(int limitMessages, long limitBytes, MemoryAccount memory) {
        this.memory = memory;
        this.limitMessages = limitMessages;
        this.limitBytes = limitBytes;
    }

    /** Returns how many more messages the client may receive. A single message may exceed the byte limit. */
    synchronized int room() {
        return bytes >= limitBytes ? 0 : Math.max(0, limitMessages - count());
    }

    /** Describes the current usage for error messages. */
    synchronized String use() {
        return count() + " unsettled messages of " + bytes + " bytes";
    }

    private int count() {
        return held.size() + settling.size();
    }

    synchronized Held add(Delivery delivery) {
        Held added = new Held(Long.toString(++lastToken), delivery);
        held.put(added.token(), added);
        bytes += added.sizeBytes();
        memory.add(added.sizeBytes());
        return added;
    }

    /** Returns the unsettled messages in delivery order, except those that are being settled. */
    synchronized List<Held> all() {
        return List.copyOf(held.values());
    }

    /** Discards the recorded settlements. A client that receives again has seen their responses. */
    synchronized void forgetSettled() {
        settled.clear();
    }

    /** Starts settling a message. Returns empty if that is not possible; {@link #outcome} then gives the reason. */
    synchronized Optional<Held> begin(String token) {
        @Nullable Held begun = held.remove(token);
        if (begun == null) {
            return Optional.empty();
        }
        settling.put(token, begun);
        return Optional.of(begun);
    }

    /** Returns the result of settling the message with this token. */
    synchronized Settlement outcome(String token) {
        if (settling.containsKey(token)) {
            return Settlement.BUSY;
        }
        return settled.getOrDefault(token, Settlement.GONE);
    }

    /** Records the result of a settlement, which may be unknown. */
    synchronized void end(Held begun, Settlement settlement) {
        if (settling.remove(begun.token()) != null) {
            settled.put(begun.token(), settlement);
            bytes -= begun.sizeBytes();
            memory.release(begun.sizeBytes());
        }
    }

    /** Cancels settlements that had no effect, so that the messages are unsettled again. */
    synchronized void undo(List<Held> begun) {
        List<Held> others = new ArrayList<>(held.values());
        held.clear();
        begun.forEach(back -> {
            if (settling.remove(back.token()) != null) {
                held.put(back.token(), back);
            }
        });
        others.forEach(other -> held.put(other.token(), other));
    }

    /** Removes a message that did not reach the client. Returns false if it is already settled or being settled. */
    synchronized boolean withdraw(Held lost) {
        boolean was = held.remove(lost.token()) != null;
        if (was) {
            bytes -= lost.sizeBytes();
            memory.release(lost.sizeBytes());
        }
        return was;
    }
}
