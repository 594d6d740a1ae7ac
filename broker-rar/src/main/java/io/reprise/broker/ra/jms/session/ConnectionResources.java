package io.reprise.broker.ra.jms.session;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The actions that release what a connection holds. They must be able to run after the connection has been garbage collected, so no
 * action may reference the connection, its sessions or its consumers. Each runs at most once. Thread-safe.
 */
public final class ConnectionResources {
    private final Set<Runnable> always = ConcurrentHashMap.newKeySet();
    private final Set<Runnable> ifLeaked = ConcurrentHashMap.newKeySet();

    /** Adds an action that runs when the connection is closed or found leaked. */
    public void add(Runnable release) {
        always.add(release);
    }

    /** Adds an action for a resource that an orderly close releases by other means. */
    public void addIfLeaked(Runnable release) {
        ifLeaked.add(release);
    }

    public void remove(Runnable release) {
        ifLeaked.remove(release);
    }

    public void releaseOnClose() {
        run(always);
    }

    public void releaseOnLeak() {
        run(ifLeaked);
        run(always);
    }

    private static void run(Set<Runnable> releases) {
        for (Runnable release : List.copyOf(releases)) {
            if (releases.remove(release)) {
                release.run();
            }
        }
    }
}
