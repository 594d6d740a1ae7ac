package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Broker;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The latest check of each {@link ServerHook}, with an alarm for each that failed. Nothing is checked outside a server. Thread-safe. */
public final class ServerHooks {
    private static final System.Logger LOG = SafeLogger.of(ServerHooks.class);

    private final Alarms alarms;
    private final InstantSource clock;
    private final Map<String, String> results = new TreeMap<>();

    /** Uses a hook, or looks up its members, and throws if the server is not as expected. A hook that this server does not need passes. */
    public interface Probe {
        void run() throws Exception;
    }

    ServerHooks(Alarms alarms, InstantSource clock) {
        this.alarms = alarms;
        this.clock = clock;
    }

    public static ServerHooks of(BrokerSpi broker) {
        Alarms alarms = broker.shared(Alarms.class, Alarms::new);
        return broker.shared(ServerHooks.class, () -> new ServerHooks(alarms, InstantSource.system()));
    }

    /** Runs a probe, and returns why it failed. */
    public static Optional<String> failureOf(Probe probe) {
        try {
            probe.run();
            return Optional.empty();
        } catch (Exception | LinkageError e) {
            LOG.log(System.Logger.Level.DEBUG, "A hook into the server failed", e);
            return Optional.of(String.valueOf(e.getMessage() == null && e.getCause() != null ? e.getCause() : e));
        }
    }

    /** Runs a probe, records the result, and returns whether the hook works. */
    public boolean check(ServerHook hook, Probe probe) {
        Optional<String> failure = failureOf(probe);
        record(hook, failure);
        return failure.isEmpty();
    }

    public synchronized void record(ServerHook hook, Optional<String> failure) {
        results.put(hook.slug(), failure.orElse("ok"));
        if (failure.isPresent()) {
            String detail = "This affects " + hook.dependents() + ". Cause: " + failure.get();
            alarms.raise(AlarmCode.SERVER_HOOK_FAILED, Broker.DEFAULT_VPN, hook.slug(), detail, clock.instant());
        } else {
            alarms.clear(AlarmCode.SERVER_HOOK_FAILED, Broker.DEFAULT_VPN, hook.slug(), clock.instant());
        }
    }

    /** Returns {@code ok} or the failure of each hook that has been checked, by its name. */
    public synchronized Map<String, String> results() {
        return new TreeMap<>(results);
    }
}
