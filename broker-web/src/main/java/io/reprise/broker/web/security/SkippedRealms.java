package io.reprise.broker.web.security;

import java.util.Set;
import java.util.TreeSet;
import org.wildfly.security.auth.server.RealmUnavailableException;
import org.wildfly.security.auth.server.SecurityDomain;
import org.wildfly.security.auth.server.event.SecurityEvent;
import org.wildfly.security.auth.server.event.SecurityRealmUnavailableEvent;

/**
 * Learns which realms a lookup has skipped. A {@code failover-realm}, and a {@code distributed-realm} that ignores unavailable realms, answer
 * an outage from their other realms, in which the user may not exist. Unless {@code emit-events} is off, they report it to the security domain
 * of the thread's context class loader. A deployment cannot listen to its own domain, so a lookup runs under a class loader with a second one,
 * which has no realm and passes the events on. Thread-safe.
 */
final class SkippedRealms implements AutoCloseable {
    private final SecurityDomain domain;
    private final ClassLoader listening = new ClassLoader(SkippedRealms.class.getClassLoader()) {};

    @SuppressWarnings("ThreadLocalUsage") // Each domain has its own lookups.
    private final ThreadLocal<Set<String>> ofThread = new ThreadLocal<>();

    interface Lookup<T> {
        /** @param skipped gains the name of each realm that is skipped during this call */
        T run(Set<String> skipped) throws RealmUnavailableException;
    }

    SkippedRealms(SecurityDomain domain) {
        this.domain = domain;
        SecurityDomain.builder().setSecurityEventListener(this::onEvent).build().registerWithClassLoader(listening);
    }

    /** Calls must not be nested. */
    <T> T watch(Lookup<T> lookup) throws RealmUnavailableException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        Set<String> skipped = new TreeSet<>();
        ofThread.set(skipped);
        thread.setContextClassLoader(listening);
        try {
            return lookup.run(skipped);
        } finally {
            thread.setContextClassLoader(before);
            ofThread.remove();
        }
    }

    static RealmUnavailableException outageOf(Set<String> skipped) {
        return new RealmUnavailableException("The realms " + skipped + " are unavailable");
    }

    private void onEvent(SecurityEvent event) {
        if (event instanceof SecurityRealmUnavailableEvent outage) {
            Set<String> skipped = ofThread.get();
            if (skipped != null) { // A thread that a realm has started inherits the class loader.
                skipped.add(outage.getRealmName());
            }
            domain.handleSecurityEvent(
                    new SecurityRealmUnavailableEvent(domain.getCurrentSecurityIdentity(), outage.getRealmName()));
        }
    }

    @Override
    public void close() {
        SecurityDomain.unregisterClassLoader(listening);
    }
}
