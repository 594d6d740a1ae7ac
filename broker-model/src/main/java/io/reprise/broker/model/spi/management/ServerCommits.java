package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.publish.BranchId;
import java.util.List;

/** What one server's transaction manager knows of the transactions that sent or consumed messages. Thread-safe; calls may block or fail. */
public interface ServerCommits {
    /** Returns the VPN's commits that another resource has yet to finish, including those that are just running. */
    List<Unfinished> unfinished(String vpnName);

    /** Returns how far the transaction of one of the broker's prepared branches has come. */
    Progress progressOf(BranchId branch);

    /**
     * @param id the transaction's name in the transaction log
     * @param awaited the resources, with the cause of the delay where it is known
     */
    @SinceLevel(4)
    record Unfinished(String id, String vpnName, String awaited) {}

    @SinceLevel(4)
    enum Progress {
        /** It belongs to another server, or has ended without a decision to commit. */
        UNKNOWN,
        RUNNING,
        /** The decision is logged, and recovery will commit the branch. */
        COMMITTED
    }

    /** The engine's end, which the adapter finds with {@code BrokerSpi.shared}. */
    interface Registry {
        void register(ServerCommits local);
    }
}
