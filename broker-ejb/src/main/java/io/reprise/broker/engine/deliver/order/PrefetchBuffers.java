package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.deliver.order.Claimant.Flow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The ids of the messages that are prefetched for sessions. They have not been read or passed to the application, and
 * do not count as attempts. Prefetching is reversible: a session's buffer is returned if an earlier message becomes
 * available, and an idle session steals from other buffers. Guarded by the {@code DispatchMonitor}.
 */
public final class PrefetchBuffers {
    private final FreeMessages free;
    /** Each buffer is in delivery order. Sessions with an empty buffer have no entry. Of equally full ones, the oldest is stolen from. */
    private final Map<Claimant, LinkedHashSet<Long>> buffers = new LinkedHashMap<>();

    private int size;

    public PrefetchBuffers(FreeMessages free) {
        this.free = free;
    }

    /**
     * Takes a session's next message, refilling its buffer first if that is empty. A due retry is never prefetched.
     *
     * @param prefetch the maximum number of prefetched messages, including the returned one; 0 disables prefetching
     * @param idleSessions the number of other sessions that wait for a message
     * @return {@link FreeMessages#NONE} if no message is available
     */
    public long next(Claimant session, RetryTurn turn, int prefetch, int idleSessions) {
        if (free.isRetryNext(turn, FreeMessages.NONE) && free.isRetryNext(turn, rivalOfRetry(session, turn))) {
            return free.takeRetry();
        }
        Set<Long> buffer = buffers.get(session);
        if (buffer != null && free.hasBefore(buffer.iterator().next())) {
            release(session);
            buffer = null;
        }
        if (buffer == null) {
            fill(session, Math.max(prefetch, 1), idleSessions);
        }
        return takeFirst(session);
    }

    /** Retries also yield to another session's buffer, because that session may be stuck. */
    private long rivalOfRetry(Claimant session, RetryTurn turn) {
        boolean steals = turn == RetryTurn.YIELD && isEmpty(session) && size > 0 && !free.hasOrdinary();
        Set<Long> buffer = buffers.get(steals ? fullest() : session);
        return buffer == null ? FreeMessages.NONE : buffer.iterator().next();
    }

    private Claimant fullest() {
        return Collections.max(buffers.keySet(), Comparator.comparingInt(this::sizeOf));
    }

    /** Takes {@link FreeMessages} (a fair share if other sessions are idle), or else steals from the fullest buffer. */
    private void fill(Claimant session, int maxMessages, int idleSessions) {
        long share =
                idleSessions == 0 ? maxMessages : Math.min(maxMessages, 1 + (free.size() - 1) / (idleSessions + 1));
        for (long i = 0; i < share; i++) {
            long msgId = free.takeNext();
            if (msgId == FreeMessages.NONE) {
                break;
            }
            add(session, msgId);
        }
        if (!buffers.containsKey(session)) {
            steal(session, maxMessages);
        }
    }

    private void steal(Claimant session, int maxMessages) {
        if (buffers.isEmpty()) {
            return;
        }
        Claimant fullest = fullest();
        int count = Math.min(maxMessages, (sizeOf(fullest) + 1) / 2);
        for (int i = 0; i < count; i++) {
            add(session, takeFirst(fullest));
        }
    }

    private void add(Claimant session, long msgId) {
        buffers.computeIfAbsent(session, key -> new LinkedHashSet<>()).add(msgId);
        size++;
    }

    private long takeFirst(Claimant session) {
        Set<Long> buffer = buffers.get(session);
        if (buffer == null) {
            return FreeMessages.NONE;
        }
        Iterator<Long> ids = buffer.iterator();
        long msgId = ids.next();
        ids.remove();
        size--;
        if (buffer.isEmpty()) {
            buffers.remove(session);
        }
        return msgId;
    }

    /** Returns whether any message is ready for delivery or prefetched. */
    public boolean hasAvailable() {
        return size > 0 || !free.isEmpty();
    }

    public void release(Claimant session) {
        Set<Long> buffer = buffers.remove(session);
        if (buffer != null) {
            size -= buffer.size();
            buffer.forEach(free::putBack);
        }
    }

    public void releaseAll() {
        for (Claimant session : List.copyOf(buffers.keySet())) {
            release(session);
        }
    }

    public void releaseAll(Flow flow) {
        List<Claimant> sessions = new ArrayList<>(buffers.keySet());
        sessions.removeIf(session -> session.flow() != flow);
        sessions.forEach(this::release);
    }

    /** Returns the lowest prefetched id, or {@link FreeMessages#NONE}. */
    public long oldest() {
        return ids().min(Long::compare).orElse(FreeMessages.NONE);
    }

    /** Removes a message from the buffer that holds it, and returns whether it was prefetched. */
    public boolean take(long msgId) {
        for (Map.Entry<Claimant, LinkedHashSet<Long>> buffer : buffers.entrySet()) {
            if (buffer.getValue().remove(msgId)) {
                size--;
                if (buffer.getValue().isEmpty()) {
                    buffers.remove(buffer.getKey());
                }
                return true;
            }
        }
        return false;
    }

    public boolean contains(long msgId) {
        return buffers.values().stream().anyMatch(buffer -> buffer.contains(msgId));
    }

    public Stream<Long> ids() {
        return buffers.values().stream().flatMap(Set::stream);
    }

    public int sizeOf(Claimant session) {
        Set<Long> buffer = buffers.get(session);
        return buffer == null ? 0 : buffer.size();
    }

    public boolean isEmpty(Claimant session) {
        return !buffers.containsKey(session);
    }

    public int size() {
        return size;
    }
}
