package io.reprise.broker.engine.store;

import io.reprise.broker.model.store.MessageHistoryBlock;
import java.util.List;
import java.util.Optional;

/** The table {@code message_history}, for one owner of a VPN. */
record JpaMessageHistoryTable(SessionRunner sessions, OwnerWrites writes) implements MessageHistoryTable {

    private static final String LIST = """
            select new MessageHistoryBlock(b.vpn, b.startOffset, b.endOffset, b.lastCommitNo, b.lastTime, b.idHashes)
            from MessageHistoryBlock b where b.vpn = :vpn and b.startOffset >= :from and b.startOffset < :to
            order by b.startOffset""";

    @Override
    public List<MessageHistoryBlock> list(long from, long to, boolean newestFirst, int limit) {
        return sessions.call(
                session -> session.createSelectionQuery(newestFirst ? LIST + " desc" : LIST, MessageHistoryBlock.class)
                        .setParameter("vpn", writes.vpn())
                        .setParameter("from", from)
                        .setParameter("to", to)
                        .setMaxResults(limit)
                        .getResultList());
    }

    @Override
    public byte[] content(long startOffset) {
        return sessions.call(session -> Optional.ofNullable(
                        session.get(MessageHistoryBlock.class, new MessageHistoryBlock.Key(writes.vpn(), startOffset))))
                .map(MessageHistoryBlock::content)
                .orElse(new byte[0]);
    }

    @Override
    public void insert(MessageHistoryBlock block) {
        writes.inTransaction(session -> session.insert(block));
    }

    @Override
    public void deleteBefore(long offset) {
        writes.inTransaction(session -> session.createMutationQuery(
                        "delete from MessageHistoryBlock b where b.vpn = :vpn and b.startOffset < :offset")
                .setParameter("vpn", writes.vpn())
                .setParameter("offset", offset)
                .executeUpdate());
    }

    @Override
    public void rewrite(long startOffset, byte[] idHashes, byte[] content) {
        writes.inTransaction(session -> session.createMutationQuery(
                        "update MessageHistoryBlock b set b.idHashes = :hashes, b.content = :content"
                                + " where b.vpn = :vpn and b.startOffset = :offset")
                .setParameter("hashes", idHashes)
                .setParameter("content", content)
                .setParameter("vpn", writes.vpn())
                .setParameter("offset", startOffset)
                .executeUpdate());
    }
}
