package io.reprise.broker.web.simulation;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** What the applications sent and received during a round. It knows nothing that the broker did not tell them. Thread-safe. */
final class ClientLedger {
    record Receipt(String endpoint, Unit unit) {}

    record Entry(SentMessage message, Unit send, Collection<Receipt> receipts) {}

    private final Journal journal;
    private final AtomicInteger numbers = new AtomicInteger();
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();
    private final Collection<String> interruptedReceives = new ConcurrentLinkedQueue<>();

    ClientLedger(Journal journal) {
        this.journal = journal;
    }

    /** @param topic gets the message's key appended if it ends with a slash */
    SentMessage newMessage(Unit unit, String topic, int bodyBytes, int priority, long ttlMillis) {
        int number = numbers.incrementAndGet();
        SentMessage message = new SentMessage(
                number, topic.endsWith("/") ? topic + "m" + number : topic, bodyBytes, priority, ttlMillis);
        unit.sends.add(message);
        entries.put(message.key(), new Entry(message, unit, new ConcurrentLinkedQueue<>()));
        return message;
    }

    /** Returns the message's key. */
    String received(Unit unit, String endpoint, String body) {
        String key = body.substring(0, Math.max(0, body.indexOf(' ')));
        Entry entry = entries.get(key);
        if (entry == null || !entry.message().body().equals(body)) {
            journal.violation("%s received a body of %d bytes that nobody sent: %.40s"
                    .formatted(unit.session, body.length(), body));
        } else {
            entry.receipts().add(new Receipt(endpoint, unit));
        }
        return key;
    }

    /** An automatic acknowledgement is stored before {@code receive} returns, so an unplanned fault in between loses one message. */
    void receiveInterrupted(String endpoint) {
        interruptedReceives.add(endpoint);
    }

    /** Returns whether an interrupted receive explains a lost message. Each explains only one. */
    boolean takeInterruptedReceive(String endpoint) {
        return interruptedReceives.remove(endpoint);
    }

    /** Returns the messages in the order of their numbers. */
    List<Entry> entries() {
        return entries.values().stream()
                .sorted(Comparator.comparingInt(entry -> entry.message().number()))
                .toList();
    }
}
