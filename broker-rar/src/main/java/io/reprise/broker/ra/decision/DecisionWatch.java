package io.reprise.broker.ra.decision;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.server.LoggedTransaction;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.xa.BranchRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/** Raises an alarm for each unfinished commit and each heuristic record that lasts. It ends with its executor. One thread at a time runs it. */
public final class DecisionWatch {
    private static final System.Logger LOG = SafeLogger.of(DecisionWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration LASTING = Duration.ofSeconds(15);
    private static final int MAX_ALARMS = 1_000;

    private final KeptDecisions decisions;
    private final Alarms alarms;
    private final InstantSource clock;
    private final Map<Key, Instant> firstSeen = new HashMap<>();

    private record Key(AlarmCode code, String vpnName, String record) {}

    private DecisionWatch(KeptDecisions decisions, Alarms alarms, InstantSource clock) {
        this.decisions = decisions;
        this.alarms = alarms;
        this.clock = clock;
    }

    /** Does nothing if another adapter of the broker came first, or the server's transaction log is of an unknown kind. */
    public static void start(BrokerSpi broker, ServerTransactions transactions, AdapterExecutor executor) {
        if (transactions.manager() == null || !NarayanaLog.OF_SERVER.isSupported()) {
            return;
        }
        ServerCommits.Registry engine = ServerCommits.Registry.of(broker);
        KeptDecisions decisions = new KeptDecisions(transactions, NarayanaLog.OF_SERVER, engine);
        if (BranchRegistry.of(broker).setDecisionsIfAbsent(decisions)) {
            engine.register(decisions);
            new DecisionWatch(decisions, broker.shared(Alarms.class, Alarms::new), InstantSource.system())
                    .schedule(executor);
        }
    }

    private void schedule(AdapterExecutor executor) {
        executor.schedule(INTERVAL, () -> {
            runOnce();
            schedule(executor);
        });
    }

    private void runOnce() {
        try {
            report(findDetails(), clock.instant());
        } catch (Exception e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot check the transaction log", e);
        }
    }

    private Map<Key, String> findDetails() throws Exception {
        Map<Key, String> details = new HashMap<>();
        for (ServerCommits.Unfinished commit : decisions.unfinished()) {
            details.put(
                    new Key(AlarmCode.COMMIT_UNFINISHED, commit.vpnName(), commit.id()),
                    "It has yet to commit in " + commit.awaited()
                            + ". Only if that resource is gone for good, or you have committed there yourself, run: "
                            + NarayanaLog.deleteCommand(commit.id()));
        }
        for (LoggedTransaction record : decisions.settleHeuristics()) {
            details.put(
                    new Key(AlarmCode.HEURISTIC_TRANSACTION, Broker.DEFAULT_VPN, record.id()),
                    "Its outcome in " + String.join(", ", record.foreignNames())
                            + " is unknown. When the data is right, delete its record with: "
                            + NarayanaLog.deleteCommand(record.id()));
        }
        return details;
    }

    private void report(Map<Key, String> details, Instant now) {
        firstSeen.keySet().stream()
                .filter(key -> !details.containsKey(key))
                .forEach(key -> alarms.clear(key.code(), key.vpnName(), key.record(), now));
        firstSeen.keySet().retainAll(details.keySet());
        details.forEach((key, detail) -> {
            if (firstSeen.size() < MAX_ALARMS) {
                firstSeen.putIfAbsent(key, now);
            }
            if (!firstSeen.getOrDefault(key, now).plus(LASTING).isAfter(now)) {
                alarms.raise(key.code(), key.vpnName(), key.record(), detail, now);
            }
        });
    }
}
