package io.reprise.broker.ra.decision;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.server.NarayanaLog;
import io.reprise.broker.ra.xa.BranchRegistry;
import java.time.Duration;

/** Looks after the records of the server's transaction log. It ends with its executor. One thread at a time runs it. */
public final class DecisionWatch {
    private static final System.Logger LOG = SafeLogger.of(DecisionWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final KeptDecisions decisions;

    private DecisionWatch(KeptDecisions decisions) {
        this.decisions = decisions;
    }

    /** Does nothing if another adapter of the broker came first, or the server's transaction log is of an unknown kind. */
    public static void start(BrokerSpi broker, ServerTransactions transactions, AdapterExecutor executor) {
        KeptDecisions decisions = new KeptDecisions(transactions, NarayanaLog.OF_SERVER);
        if (transactions.manager() != null
                && NarayanaLog.OF_SERVER.isSupported()
                && BranchRegistry.of(broker).setDecisionsIfAbsent(decisions)) {
            new DecisionWatch(decisions).schedule(executor);
        }
    }

    private void schedule(AdapterExecutor executor) {
        executor.schedule(INTERVAL, () -> {
            runOnce();
            schedule(executor);
        });
    }

    void runOnce() {
        try {
            decisions.deleteFinishedRecords();
        } catch (Exception e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot check the transaction log", e);
        }
    }
}
