package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.spi.artemis.Finding;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.spi.declaration.Declarations;
import io.reprise.broker.model.spi.declaration.Deviation;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.server.ServerController;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the VPNs up to date with the destinations and settings that WildFly declares. In replace mode the default VPN gets every
 * declared queue at once. Otherwise a queue is created at its first use, and only the settings of queues apply. Thread-safe.
 */
public final class DeclarationWatch implements DeclarationRefresh.Source {
    private static final Logger LOG = SafeLogger.of(DeclarationWatch.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** Every so many checks, unchanged declarations are applied again, for a new owner, a deleted queue and the alarms. */
    private static final int FULL_CHECK_EVERY = 10;

    private final BrokerSpi broker;
    private final Supplier<Optional<List<ArtemisConfiguration>>> artemis;
    private final Supplier<List<Object>> modelVersion;
    private final boolean replaceMode;
    private final SettingAlarms alarms;
    private final Map<String, Applied> appliedByVpn = new ConcurrentHashMap<>();
    private volatile List<Object> appliedModel = List.of();

    /** Guarded by this object's monitor, like {@link #failedReads}. */
    private @Nullable Mapped current;

    private int failedReads;

    /** The revision that a VPN last got. Its monitor is held from a read to its application, so that no older one follows. */
    private static final class Applied {
        volatile String revision = "";
    }

    private record Mapped(
            List<ArtemisConfiguration> servers, Declarations declarations, Map<Finding, Set<String>> findings) {}

    DeclarationWatch(
            BrokerSpi broker,
            Supplier<Optional<List<ArtemisConfiguration>>> artemis,
            Supplier<List<Object>> modelVersion,
            boolean replaceMode,
            InstantSource clock) {
        this.broker = broker;
        this.artemis = artemis;
        this.modelVersion = modelVersion;
        this.replaceMode = replaceMode;
        this.alarms = new SettingAlarms(broker, clock);
    }

    /** Starts the broker's watch, unless another adapter has or this is not WildFly. It ends with the executor. */
    public static void start(BrokerSpi broker, AdapterExecutor executor, InstantSource clock) {
        RunningArtemis.find().ifPresent(artemis -> {
            DeclarationWatch watch = new DeclarationWatch(
                    broker, artemis, ServerController::modelVersion, ArtemisNames.isReplaceMode(), clock);
            if (DeclarationRefresh.of(broker).offer(watch)) {
                executor.execute(() -> watch.repeat(executor, new PauseWatch(broker, artemis::pausedAddresses), 0));
            }
        });
    }

    private void repeat(AdapterExecutor executor, PauseWatch pauses, int count) {
        try {
            runOnce(count == 0);
            if (replaceMode) {
                pauses.runOnce();
            }
        } finally {
            // Beside Artemis, no queue or pause waits for a check, so every second one is left out.
            int step = replaceMode ? 1 : 2;
            executor.schedule(
                    INTERVAL.multipliedBy(step), () -> repeat(executor, pauses, (count + step) % FULL_CHECK_EVERY));
        }
    }

    void runOnce(boolean full) {
        try {
            if (full) {
                List<String> vpnNames = broker.vpnNames();
                appliedByVpn.keySet().retainAll(vpnNames);
                vpnNames.forEach(this::check);
            } else if (replaceMode) {
                refresh(Broker.DEFAULT_VPN);
            } else {
                refreshAfterModelChange();
            }
        } catch (BrokerException e) {
            LOG.log(Level.DEBUG, "Cannot list the VPNs", e);
        }
    }

    /** A read visits every service and destination. A change that bypasses the management model waits for a first use or a full check. */
    private void refreshAfterModelChange() {
        List<Object> model = modelVersion.get();
        if ((lastReadFailed() || !model.equals(appliedModel)) && tryApply(Broker.DEFAULT_VPN, false) != null) {
            appliedModel = model;
        }
    }

    private synchronized boolean lastReadFailed() {
        return failedReads > 0;
    }

    private void check(String vpnName) {
        Mapped mapped = tryApply(vpnName, true);
        try {
            if (mapped != null) {
                List<Deviation> deviations =
                        broker.administration(vpnName).deviations(declarationsFor(vpnName, mapped));
                alarms.update(vpnName, replacesArtemis(vpnName), mapped.findings(), deviations);
            }
        } catch (BrokerException e) {
            LOG.log(Level.DEBUG, "Cannot compare VPN " + vpnName + " with its declarations", e);
        }
    }

    @Override
    public void refresh(String vpnName) {
        tryApply(vpnName, false);
    }

    @Override
    public void prepareConnection(String vpnName) {
        Applied applied = appliedByVpn.get(vpnName);
        if (replacesArtemis(vpnName) && (applied == null || applied.revision.isEmpty())) {
            refresh(vpnName);
        }
    }

    @Override
    public boolean hasQueue(String queueName) {
        Mapped mapped = read();
        return mapped != null
                && (mapped.declarations().queues().containsKey(queueName)
                        || mapped.declarations().aliases().containsKey(queueName));
    }

    @Override
    public void createQueue(String vpnName, String queueName) {
        apply(vpnName, true, Set.of(queueName));
    }

    @Override
    public void prepareTopic(String vpnName, String topic) {
        Mapped mapped = replacesArtemis(vpnName) ? read() : null;
        if (mapped != null && mapped.declarations().topics().containsKey(topic)) {
            tryApply(vpnName, true);
        }
    }

    /** Returns null on failure, which the caller's own next call reports better. The next check tries again. */
    private @Nullable Mapped tryApply(String vpnName, boolean evenIfUnchanged) {
        try {
            broker.vpn(vpnName).requireAvailable();
            return apply(vpnName, evenIfUnchanged, Set.of());
        } catch (BrokerException e) {
            LOG.log(Level.DEBUG, "Cannot apply the declarations to VPN " + vpnName, e);
            return null;
        }
    }

    private @Nullable Mapped apply(String vpnName, boolean evenIfUnchanged, Set<String> firstUsed) {
        Applied applied = appliedByVpn.computeIfAbsent(vpnName, none -> new Applied());
        synchronized (applied) {
            Mapped mapped = read();
            if (mapped != null
                    && (evenIfUnchanged || !mapped.declarations().revision().equals(applied.revision))) {
                Declarations declarations = declarationsFor(vpnName, mapped);
                Set<String> required =
                        replacesArtemis(vpnName) ? declarations.queues().keySet() : firstUsed;
                broker.administration(vpnName).declare(declarations, required);
                applied.revision = declarations.revision();
            }
            return mapped;
        }
    }

    private boolean replacesArtemis(String vpnName) {
        return replaceMode && vpnName.equals(Broker.DEFAULT_VPN);
    }

    private Declarations declarationsFor(String vpnName, Mapped mapped) {
        Declarations all = mapped.declarations();
        return replacesArtemis(vpnName)
                ? all
                : new Declarations(all.revision(), all.queues(), Map.of(), Map.of(), Map.of());
    }

    /** Returns the last configuration that could be read, or null. */
    private synchronized @Nullable Mapped read() {
        try {
            artemis.get()
                    .filter(servers -> current == null || !servers.equals(current.servers()))
                    .ifPresent(servers -> {
                        ConfigurationMapping mapping = new ConfigurationMapping(servers, ArtemisNames::topic);
                        current = new Mapped(
                                servers, mapping.declarations(UUID.randomUUID().toString()), mapping.findings());
                    });
            if (failedReads >= FULL_CHECK_EVERY) {
                alarms.readable();
            }
            failedReads = 0;
        } catch (RuntimeException e) {
            // A read can collide with the stop of Artemis, so only a lasting failure is reported.
            if (++failedReads == FULL_CHECK_EVERY) {
                alarms.unreadable(e);
            }
        }
        return current;
    }
}
