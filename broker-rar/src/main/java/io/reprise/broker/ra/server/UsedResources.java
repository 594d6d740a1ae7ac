package io.reprise.broker.ra.server;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The JNDI names of the datasources and connection factories that one bean's transactions have used. The server's resources bound it. Thread-safe. */
public final class UsedResources {
    private static final ThreadLocal<UsedResources> OF_THREAD = new ThreadLocal<>();

    private final Set<String> names = ConcurrentHashMap.newKeySet();

    /** Counts the calling thread's transactions as this bean's, until {@link #leave}. */
    public void enter() {
        OF_THREAD.set(this);
    }

    public void leave() {
        OF_THREAD.remove();
    }

    public Set<String> names() {
        return Set.copyOf(names);
    }

    static void record(List<String> enlisted) {
        UsedResources used = OF_THREAD.get();
        if (used != null && !used.names.containsAll(enlisted)) {
            used.names.addAll(enlisted);
        }
    }
}
