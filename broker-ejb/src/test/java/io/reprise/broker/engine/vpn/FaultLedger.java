package io.reprise.broker.engine.vpn;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Records the outcomes that the clients of the fault campaign saw for each message. Thread-safe. */
@NullMarked
final class FaultLedger {
    /** A client writes one line per event: its name, the message's key and, when receiving, the message id. */
    enum Event {
        SENDING,
        STORED,
        REJECTED,
        RECEIVED,
        DAMAGED,
        ACKNOWLEDGED,
        ACK_REJECTED
    }

    private final Map<String, Entry> messages = new HashMap<>();
    private final Entry totals = new Entry();

    private static final class Entry {
        private final Map<Event, Integer> counts = new EnumMap<>(Event.class);
        private final Set<String> msgIds = new HashSet<>();

        int count(Event event) {
            return counts.getOrDefault(event, 0);
        }
    }

    synchronized Event add(String line) {
        String[] fields = line.split(" ", -1);
        Event event = Event.valueOf(fields[0]);
        Entry entry = messages.computeIfAbsent(fields[1], key -> new Entry());
        entry.counts.merge(event, 1, Integer::sum);
        totals.counts.merge(event, 1, Integer::sum);
        if (event == Event.RECEIVED) {
            entry.msgIds.add(fields[2]);
        }
        return event;
    }

    synchronized int count(Event event) {
        return totals.count(event);
    }

    /** Messages that arrived with the body that was sent. */
    List<String> received() {
        return keys(entry -> entry.count(Event.RECEIVED) > 0);
    }

    /** Confirmed or received messages that are gone although no acknowledgement can have succeeded. The queues must be empty. */
    List<String> lost() {
        return keys(entry -> entry.count(Event.STORED) + entry.count(Event.RECEIVED) > 0
                && entry.count(Event.RECEIVED) == entry.count(Event.ACK_REJECTED));
    }

    /** Messages that were stored, forwarded or acknowledged twice. */
    List<String> committedTwice() {
        return keys(entry -> entry.msgIds.size() > 1 || entry.count(Event.ACKNOWLEDGED) > 1);
    }

    /** Messages that arrived although they were rejected or never sent, or with another body. */
    List<String> wronglyDelivered() {
        return keys(entry -> entry.count(Event.DAMAGED) > 0
                || (entry.count(Event.RECEIVED) > 0 && entry.count(Event.SENDING) == entry.count(Event.REJECTED)));
    }

    private synchronized List<String> keys(Predicate<Entry> condition) {
        return messages.keySet().stream()
                .filter(key -> condition.test(messages.get(key)))
                .toList();
    }

    @Override
    public synchronized String toString() {
        return totals.counts + ", distinct messages received: " + received().size();
    }
}
