package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.BrokerSpi;
import java.util.List;
import java.util.Set;

/** What one server's transaction manager knows of the transactions that sent or consumed messages. Thread-safe; calls may block or fail. */
public interface ServerCommits {
    /** Returns the VPN's commits that another resource has yet to finish, including those that are just running. */
    List<Unfinished> unfinished(String vpnName);

    /** Returns how far the transaction of one of the broker's prepared branches has come. */
    Progress progressOf(BranchId branch);

    /**
     * @param id the transaction's name in the transaction log
     * @param awaited the resources, with the cause of the delay where it is known
     * @param endpointName from which it consumed; empty for none or several
     */
    record Unfinished(String id, String vpnName, String awaited, String endpointName) {}

    enum Progress {
        /** It belongs to another server, or has ended without a decision to commit. */
        UNKNOWN,
        RUNNING,
        /** The decision is logged, and recovery will commit the branch. */
        COMMITTED
    }

    /** The transaction manager beside this engine. */
    interface Local extends ServerCommits {
        String transactionNodeId();

        /** Returns the VPNs of the commits that have been {@linkplain Registry#announce announced}, also before a restart, and have not finished. */
        Set<String> committingVpns();
    }

    /** The engine's end, which the other modules find with {@code BrokerSpi.shared}. */
    interface Registry {
        static Registry of(BrokerSpi broker) {
            return broker.shared(Registry.class, () -> {
                throw new IllegalStateException("The broker has no engine");
            });
        }

        void register(Local local);

        /**
         * Lets the other servers know that this one is about to prepare a transaction, which {@link Local#committingVpns} must already
         * include. Blocks on the database only for a VPN's first transaction after an idle period.
         */
        void announce(String vpnName);

        /** Ends the wait for a server that will not return. Throws {@code NOT_ALLOWED} if it is this server or a member of its cluster, or if nothing waits for it. */
        void forget(String node);
    }
}
