package io.reprise.broker.engine.store;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.VpnOwner;
import io.reprise.broker.model.store.VpnTakeover;
import java.security.SecureRandom;
import java.util.List;
import org.hibernate.StatelessSession;

/**
 * Makes this broker the owner of a VPN [LOG.md L7]. One transaction increments the takeover number (epoch) and appends
 * a row to the log, the opening entry, which takes the only commit number that the former owner could still write. Each
 * instance is used once, by the thread that opens the VPN.
 */
record Takeover(StatelessSession session, String vpn, String node) {
    private static final String NOW_MILLIS = "CAST(UNIX_TIMESTAMP(NOW(3)) * 1000 AS SIGNED)";
    private static final SecureRandom RANDOM = new SecureRandom();

    /**
     * Takes over in a transaction that the caller commits. It fails if the former owner appends an entry meanwhile, and
     * may then be retried.
     *
     * @throws BrokerException {@code NOT_FOUND} if the VPN was deleted, because a standby must not recreate it
     */
    LogEntry run() {
        VpnRows.require(session, vpn);
        return runWithoutExistenceCheck();
    }

    /** Takes over without checking that the VPN exists, as is needed for the remaining rows of a deleted VPN. */
    LogEntry runWithoutExistenceCheck() {
        incrementEpoch();
        VpnOwner owner = session.get(VpnOwner.class, vpn);
        LogEntry opening = openingEntry(owner.epoch());
        session.insert(opening);
        session.insert(new VpnTakeover(vpn, owner.epoch(), opening.commitNo(), node, owner.since()));
        return opening;
    }

    /** The row stays locked until the commit, which serialises concurrent takeovers. */
    private void incrementEpoch() {
        session.createNativeMutationQuery(
                        "INSERT INTO vpn_owner (vpn, epoch, touch, node, since) VALUES (:vpn, 1, 0, :node, "
                                + NOW_MILLIS + ") ON DUPLICATE KEY UPDATE epoch = epoch + 1, node = :node, since = "
                                + NOW_MILLIS)
                .setParameter("vpn", vpn)
                .setParameter("node", node)
                .executeUpdate();
    }

    /** Uses a locking read, in order to wait for an entry that the former owner is still inserting. */
    private LogEntry openingEntry(long epoch) {
        List<Object[]> tail = session.createNativeQuery(
                        "SELECT commit_no, last_time FROM log_entry WHERE vpn = :vpn ORDER BY commit_no DESC LIMIT 1"
                                + " LOCK IN SHARE MODE",
                        Object[].class)
                .setParameter("vpn", vpn)
                .getResultList();
        long tailCommitNo = tail.isEmpty() ? 0 : ((Number) tail.get(0)[0]).longValue();
        long tailTime = tail.isEmpty() ? 0 : ((Number) tail.get(0)[1]).longValue();
        return entryWithoutBody(vpn, tailCommitNo + 1, epoch, tailTime, EntryCodec.openingHead(epoch));
    }

    /** Returns an empty entry that occupies the commit number of a rejected entry and changes nothing [LOG.md L2]. */
    static LogEntry fillerEntry(LogEntry refused) {
        return fillerEntry(refused.vpn(), refused.commitNo(), refused.epoch(), refused.firstTime());
    }

    static LogEntry fillerEntry(String vpn, long commitNo, long epoch, long time) {
        return entryWithoutBody(vpn, commitNo, epoch, time, EntryCodec.emptyHead());
    }

    private static LogEntry entryWithoutBody(String vpn, long commitNo, long epoch, long time, byte[] head) {
        return new LogEntry(vpn, commitNo, epoch, RANDOM.nextLong(), 0, 0, time, time, 0, head, null);
    }
}
