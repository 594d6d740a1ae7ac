package io.reprise.broker.ra.server;

import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The JNDI names of the datasources and connection factories that one bean's transactions have used. The server's resources bound it. Thread-safe. */
public final class UsedResources {
    private static final ThreadLocal<UsedResources> OF_THREAD = new ThreadLocal<>();

    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private final Set<String> nonXaNames = ConcurrentHashMap.newKeySet();

    private volatile boolean sentToDefaultVpn;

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

    public Set<String> nonXaNames() {
        return Set.copyOf(nonXaNames);
    }

    public boolean hasSentToDefaultVpn() {
        return sentToDefaultVpn;
    }

    /** Notes an attempt to send, with or without a transaction, if the calling thread runs a bean. */
    public static void recordSend(String vpnName) {
        UsedResources used = OF_THREAD.get();
        if (used != null && !used.sentToDefaultVpn && vpnName.equals(Broker.DEFAULT_VPN)) {
            used.sentToDefaultVpn = true;
        }
    }

    static boolean isBeansThread() {
        return OF_THREAD.get() != null;
    }

    static void record(List<String> enlisted, Predicate<String> isNonXa) {
        UsedResources used = OF_THREAD.get();
        if (used != null && !used.names.containsAll(enlisted)) {
            enlisted.stream().filter(isNonXa).forEach(used.nonXaNames::add);
            used.names.addAll(enlisted);
        }
    }
}
