package io.reprise.broker.engine.store;

import io.reprise.broker.model.spi.SlotLease;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The table {@code commit_slot} in memory, with the row locks of applications' transactions. Thread-safe. */
public final class InMemorySlots {
    private final Map<Long, SlotStore.Content> committed = new LinkedHashMap<>();
    private final Map<Long, SlotStore.Content> uncommitted = new HashMap<>();
    private byte @Nullable [] key;

    /** Runs a lease's update in a transaction that stays open. Returns false, and locks nothing, if the slot was fenced. */
    public synchronized boolean write(SlotLease lease) {
        long id = lease.id().slot();
        if (uncommitted.containsKey(id)) {
            throw new AssertionError("Slot " + id + " was leased while another transaction had locked it");
        }
        boolean current = committed.containsKey(id) && row(id).epoch() == lease.epoch();
        if (current) {
            long stamp = ByteBuffer.wrap(lease.unit()).getLong();
            uncommitted.put(
                    id,
                    new SlotStore.Content(new SlotStore.Row(id, lease.epoch(), lease.sequence(), stamp), lease.unit()));
        }
        return current;
    }

    /** Locks a slot without changing it. */
    public synchronized void lock(SlotLease lease) {
        uncommitted.put(
                lease.id().slot(),
                Objects.requireNonNull(committed.get(lease.id().slot())));
    }

    public synchronized void commit(SlotLease lease) {
        committed.put(
                lease.id().slot(),
                Objects.requireNonNull(uncommitted.remove(lease.id().slot())));
    }

    public synchronized void rollBack(SlotLease lease) {
        uncommitted.remove(lease.id().slot());
    }

    public synchronized void deleteAll() {
        committed.clear();
    }

    public synchronized int size() {
        return committed.size();
    }

    /** Returns how many slots hold a committed unit. */
    public synchronized long units() {
        return committed.values().stream()
                .filter(content -> content.unit() != null)
                .count();
    }

    private SlotStore.Row row(long id) {
        return Objects.requireNonNull(committed.get(id)).row();
    }

    /** Runs the calls of one owner, with its faults and its ownership check. */
    interface Owner {
        <T> T read(Supplier<T> reading);

        <T> T write(Supplier<T> writing);
    }

    SlotStore storeOf(Owner owner) {
        return new OwnedSlots(owner);
    }

    private final class OwnedSlots implements SlotStore {
        private final Owner owner;

        OwnedSlots(Owner owner) {
            this.owner = owner;
        }

        private <T> Supplier<T> atomically(Supplier<T> action) {
            return () -> {
                synchronized (InMemorySlots.this) {
                    return action.get();
                }
            };
        }

        @Override
        public SlotProcedure procedure(byte[] candidateKey) {
            return new SlotProcedure("reprise", "secret");
        }

        @Override
        public int reuseDistance() {
            return 0;
        }

        @Override
        public byte[] key(byte[] candidate) {
            return owner.read(atomically(() -> {
                key = Objects.requireNonNullElse(key, candidate);
                return key;
            }));
        }

        @Override
        public List<Long> ids() {
            return atomically(() -> List.copyOf(committed.keySet())).get();
        }

        @Override
        public void create(List<Long> ids) {
            owner.write(atomically(() -> {
                ids.forEach(id -> committed.put(id, new SlotStore.Content(new Row(id, FIRST_EPOCH, 0, 0), null)));
                return true;
            }));
        }

        @Override
        public List<Row> read(Collection<Long> ids) {
            return owner.read(atomically(() -> ids.stream()
                    .filter(committed::containsKey)
                    .map(InMemorySlots.this::row)
                    .toList()));
        }

        @Override
        public List<Row> fence(Collection<Long> ids) {
            return owner.write(atomically(() ->
                    ids.stream().filter(this::isAvailable).map(this::raiseEpoch).toList()));
        }

        private boolean isAvailable(long id) {
            return committed.containsKey(id) && !uncommitted.containsKey(id);
        }

        private Row raiseEpoch(long id) {
            Row before = row(id);
            Row raised = new Row(id, before.epoch() + 1, before.sequence(), before.stamp());
            committed.computeIfPresent(id, (same, content) -> new SlotStore.Content(raised, content.unit()));
            return raised;
        }

        @Override
        public SlotStore.@Nullable Content readUncommitted(long id) {
            return owner.read(atomically(() -> Optional.ofNullable(uncommitted.getOrDefault(id, committed.get(id)))))
                    .orElse(null);
        }

        @Override
        public void clear(Map<Long, Long> sequencesById) {
            owner.write(atomically(() -> {
                sequencesById.forEach((id, sequence) -> {
                    if (isAvailable(id) && row(id).sequence() <= sequence) {
                        Row row = row(id);
                        committed.put(id, new SlotStore.Content(new Row(id, row.epoch(), row.sequence(), 0), null));
                    }
                });
                return true;
            }));
        }
    }
}
