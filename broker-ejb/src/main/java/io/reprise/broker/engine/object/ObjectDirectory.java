package io.reprise.broker.engine.object;

import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.spi.access.SimilarNames;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The stored configuration objects of one VPN. Only the VPN's commit thread changes it, after the change is stored. Any
 * thread may read it. A read-write lock lets a reader of several objects see each change atomically.
 */
public final class ObjectDirectory implements ObjectLookup {
    private final ConcurrentNavigableMap<ObjectName, ObjectView> byName = new ConcurrentSkipListMap<>();

    /** Each client username, with its {@link SimilarNames#key} as the parent. */
    private final NavigableSet<ObjectName> usernamesByKey = new ConcurrentSkipListSet<>();

    private final AtomicLong generation = new AtomicLong();
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    @Override
    public @Nullable ObjectView find(ObjectName name) {
        return byName.get(name);
    }

    public void put(ObjectView object) {
        byName.put(object.name(), object);
        if (object.name().kind() == ObjectKind.CLIENT_USERNAME) {
            usernamesByKey.add(keyed(object.name().name()));
        }
        generation.incrementAndGet();
    }

    public void remove(ObjectName name) {
        byName.remove(name);
        if (name.kind() == ObjectKind.CLIENT_USERNAME) {
            usernamesByKey.remove(keyed(name.name()));
        }
        generation.incrementAndGet();
    }

    /** Returns the client usernames that are similar to a name. */
    public List<String> usernamesSimilarTo(String username) {
        String key = SimilarNames.key(username);
        return usernamesByKey
                .subSet(
                        new ObjectName(ObjectKind.CLIENT_USERNAME, key, ""),
                        new ObjectName(ObjectKind.CLIENT_USERNAME, key + '\0', ""))
                .stream()
                .map(ObjectName::name)
                .toList();
    }

    private static ObjectName keyed(String username) {
        return new ObjectName(ObjectKind.CLIENT_USERNAME, SimilarNames.key(username), username);
    }

    /** Applies changes atomically with respect to {@link #readConsistently}. Called by the committer thread. */
    public void updateAtomically(Runnable changes) {
        lock.writeLock().lock();
        try {
            changes.run();
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Runs a reader against a consistent state of the objects. It must be short, because it blocks the next change. */
    public <T> T readConsistently(Supplier<T> reader) {
        lock.readLock().lock();
        try {
            return reader.get();
        } finally {
            lock.readLock().unlock();
        }
    }

    /** Returns a counter that is incremented after each change, so that callers can detect stale derived data. */
    public long generation() {
        return generation.get();
    }

    @Override
    public Collection<ObjectView> list(ObjectKind kind, String parent) {
        return after(kind, parent, "").values();
    }

    /** Returns all objects of a kind, regardless of their parent. */
    public Collection<ObjectView> of(ObjectKind kind) {
        ConcurrentNavigableMap<ObjectName, ObjectView> from = byName.tailMap(new ObjectName(kind, "", ""), false);
        boolean isLast = kind.ordinal() == ObjectKind.values().length - 1;
        return isLast
                ? from.values()
                : from.headMap(new ObjectName(ObjectKind.values()[kind.ordinal() + 1], "", ""), true)
                        .values();
    }

    /** Returns up to {@code limit} objects of a kind and parent whose names sort after {@code afterName}. */
    public List<ObjectView> page(ObjectKind kind, String parent, String afterName, int limit) {
        return after(kind, parent, afterName).values().stream().limit(limit).toList();
    }

    private ConcurrentNavigableMap<ObjectName, ObjectView> after(ObjectKind kind, String parent, String afterName) {
        // The smallest string that sorts after the parent's name.
        ObjectName end = new ObjectName(kind, parent + '\0', "");
        return byName.subMap(new ObjectName(kind, parent, afterName), false, end, false);
    }
}
