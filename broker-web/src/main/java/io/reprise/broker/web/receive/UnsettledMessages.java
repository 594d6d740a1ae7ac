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
final class UnsettledMessages {
    private final int limitMessages;
    private final long limitBytes;
    private final MemoryAccount memory;
    private final Map<String, UnsettledMessage> unsettled = new LinkedHashMap<>();
    private final Map<String, UnsettledMessage> settling = new LinkedHashMap<>();
    private final Map<String, Settlement> settled = new LinkedHashMap<>();
    private long bytes;
    private long lastToken;

    UnsettledMessages(int limitMessages, long limitBytes, MemoryAccount memory) {
        this.memory = memory;
        this.limitMessages = limitMessages;
        this.limitBytes = limitBytes;
    }

    /** Returns how many more messages the client may receive. A single message may exceed the byte limit. */
    synchronized int remainingCapacity() {
        return bytes >= limitBytes ? 0 : Math.max(0, limitMessages - count());
    }

    synchronized String describeUsage() {
        return count() + " unsettled messages of " + bytes + " bytes";
    }

    private int count() {
        return unsettled.size() + settling.size();
    }

    synchronized UnsettledMessage add(Delivery delivery) {
        UnsettledMessage added = new UnsettledMessage(Long.toString(++lastToken), delivery);
        unsettled.put(added.token(), added);
        bytes += added.sizeBytes();
        memory.add(added.sizeBytes());
        return added;
    }

    /** Returns the unsettled messages in delivery order, except those that are being settled. */
    synchronized List<UnsettledMessage> all() {
        return List.copyOf(unsettled.values());
    }

    /** Discards the recorded settlements. A client that receives again has seen their responses. */
    synchronized void clearSettled() {
        settled.clear();
    }

    /** Starts settling a message. Returns empty if that is not possible; {@link #outcome} then gives the reason. */
    synchronized Optional<UnsettledMessage> beginSettling(String token) {
        @Nullable UnsettledMessage message = unsettled.remove(token);
        if (message == null) {
            return Optional.empty();
        }
        settling.put(token, message);
        return Optional.of(message);
    }

    synchronized Settlement outcome(String token) {
        if (settling.containsKey(token)) {
            return Settlement.BUSY;
        }
        return settled.getOrDefault(token, Settlement.GONE);
    }

    /** Records the result of a settlement, which may be unknown. */
    synchronized void finishSettling(UnsettledMessage message, Settlement settlement) {
        if (settling.remove(message.token()) != null) {
            settled.put(message.token(), settlement);
            bytes -= message.sizeBytes();
            memory.release(message.sizeBytes());
        }
    }

    /** Cancels settlements that had no effect, so that the messages are unsettled again. */
    synchronized void cancelSettling(List<UnsettledMessage> messages) {
        List<UnsettledMessage> others = new ArrayList<>(unsettled.values());
        unsettled.clear();
        messages.forEach(message -> {
            if (settling.remove(message.token()) != null) {
                unsettled.put(message.token(), message);
            }
        });
        others.forEach(other -> unsettled.put(other.token(), other));
    }

    /** Removes a message that did not reach the client. Returns false if it is already settled or being settled. */
    synchronized boolean withdraw(UnsettledMessage message) {
        boolean removed = unsettled.remove(message.token()) != null;
        if (removed) {
            bytes -= message.sizeBytes();
            memory.release(message.sizeBytes());
        }
        return removed;
    }
}
