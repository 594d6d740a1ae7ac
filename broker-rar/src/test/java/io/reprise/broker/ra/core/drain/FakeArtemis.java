package io.reprise.broker.ra.core.drain;

import io.reprise.broker.ra.artemis.ArtemisMessage;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import io.reprise.broker.ra.artemis.ArtemisStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Artemis's queues in memory. A crash can be set before or after any write. */
final class FakeArtemis implements ArtemisStore {
    final Map<String, List<ArtemisMessage>> messages = new HashMap<>();
    final Set<String> consumed = new HashSet<>();
    boolean durable = true;
    int pointsUntilCrash = -1;

    /** Runs while a batch of a move back is in both brokers. */
    Runnable afterAppend = () -> {};

    private final Map<String, ArtemisQueue> queues = new HashMap<>();
    private byte[] note = {};
    private long lastId;

    static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    void add(String queue, byte type, byte[] body) {
        add(queue, type, body, Map.of());
    }

    void add(String queue, byte type, byte[] body, Map<String, @Nullable Object> properties) {
        in(queue)
                .add(new ArtemisMessage(
                        ++lastId,
                        Objects.requireNonNull(queues.get(queue)).address(),
                        type,
                        true,
                        (byte) 4,
                        1,
                        0,
                        null,
                        properties,
                        () -> new ByteArrayInputStream(body)));
    }

    List<ArtemisMessage> in(String queue) {
        return messages.computeIfAbsent(queue, name -> new ArrayList<>());
    }

    static byte[] body(ArtemisMessage message) {
        try {
            return message.body().get().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public List<ArtemisQueue> queues() {
        return queues.values().stream()
                .map(queue -> new ArtemisQueue(
                        queue.id(),
                        queue.name(),
                        queue.address(),
                        queue.subscription(),
                        durable,
                        queue.filter(),
                        in(queue.name()).size(),
                        consumed.contains(queue.name()) ? 1 : 0))
                .toList();
    }

    @Override
    public void create(String name, String address, String filter) {
        queues.put(name, new ArtemisQueue(++lastId, name, address, !name.equals(address), true, filter, 0, 0));
    }

    @Override
    public boolean takesDeadLetters(String address, String origin) {
        return address.endsWith(".DLQ");
    }

    @Override
    public List<ArtemisMessage> peek(String queue, int max, Set<Long> skippedIds) {
        return in(queue).stream()
                .filter(message -> !skippedIds.contains(message.id()))
                .limit(max)
                .toList();
    }

    @Override
    public boolean visitLarge(String queue, long minBytes, BooleanSupplier mayGoOn, Consumer<ArtemisMessage> visitor) {
        in(queue).stream().filter(message -> body(message).length > minBytes).forEach(visitor);
        return true;
    }

    @Override
    public int remove(String queue, List<Long> ids) {
        int before = in(queue).size();
        ids.forEach(id -> write(() -> in(queue).removeIf(message -> message.id() == id)));
        return before - in(queue).size();
    }

    @Override
    public void append(String queue, List<ArtemisMessage> added, byte[] newNote) {
        write(() -> {
            added.forEach(message -> add(queue, message.type(), body(message), message.properties()));
            note = newNote;
        });
        afterAppend.run();
    }

    @Override
    public byte[] note() {
        return note;
    }

    @Override
    public void writeNote(byte[] newNote) {
        write(() -> note = newNote);
    }

    private void write(Runnable change) {
        crashIfDue();
        change.run();
        crashIfDue();
    }

    private void crashIfDue() {
        if (pointsUntilCrash-- == 0) {
            throw new Crash();
        }
    }
}
