package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hibernate.StatelessSession;
import org.hibernate.Transaction;

/**
 * The store of an empty VPN that exists only during a warm-up. It rolls its commits back. Its other writes fail the
 * ownership check, because the VPN has no owner's row.
 */
final class WarmUpStore extends JpaVpnStore {
    private static final long MAX_ROW_BYTES = 1 << 20;

    private final SessionRunner sessions;

    /** Reads real rows, and discards them, because the code that maps a row runs only if there is one. */
    private final CheckpointStore defaultVpnCheckpoints;

    WarmUpStore(
            OwnerWrites writes,
            Set<Long> openingCommitNos,
            SessionRunner sessions,
            CommitterConnection connection,
            LevelTable levels) {
        super(
                writes,
                openingCommitNos,
                sessions,
                connection,
                new Liveness() {
                    @Override
                    public boolean renew() {
                        return true;
                    }

                    @Override
                    public void release() {}
                },
                levels);
        this.sessions = sessions;
        defaultVpnCheckpoints = new CheckpointStore(
                sessions, new OwnerWrites(sessions, Broker.DEFAULT_VPN, new EntryIdentity(0, 0, 0), writes.status()));
    }

    static <T> T runAndRollBack(SessionRunner sessions, Function<StatelessSession, T> work) {
        return sessions.call(session -> {
            Transaction transaction = session.beginTransaction();
            try {
                return work.apply(session);
            } finally {
                transaction.rollback();
            }
        });
    }

    @Override
    public CheckpointHeader loadCheckpoint(Consumer<Object> rows) {
        defaultVpnCheckpoints.load(0, row -> {});
        return new CheckpointHeader(0, null, openingCommitNo());
    }

    @Override
    public List<Object> loadConfiguration() {
        defaultVpnCheckpoints.loadConfiguration();
        return List.of(new Vpn(vpn(), 0, 0, 0, "{}", 1));
    }

    /** The log consists of the one row that a takeover writes. */
    @Override
    public List<LogEntry> readHeads(long fromCommitNo, long toCommitNo) {
        EntryReader reader = new EntryReader(sessions, Broker.DEFAULT_VPN);
        // The log's first row was written by a takeover, so it is small and never deleted.
        reader.heads(1, 1);
        reader.heads(List.of(1L), 0);
        reader.entry(1);
        reader.entries(List.of(1L, 2L), 0);
        return List.of(new LogEntry(
                vpn(), openingCommitNo(), epoch(), 0, 0, 0, 0, 0, 0, EntryCodec.openingHead(epoch()), null));
    }

    @Override
    public long maxRowBytes() {
        return MAX_ROW_BYTES;
    }

    @Override
    public AppendResult append(LogEntry entry) {
        try {
            return runAndRollBack(sessions, session -> {
                AppendAction.INSERT.run(session, entry);
                return AppendResult.committed();
            });
        } catch (StoreUnavailableException failure) {
            return AppendResult.of(AppendResult.Kind.REFUSED, String.valueOf(failure.getMessage()));
        }
    }

    @Override
    public AppendResult appendWithConfiguration(LogEntry entry, Consumer<ConfigurationWrites> change) {
        return append(entry);
    }
}
