package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.RollForward;
import io.reprise.broker.engine.state.AckBlockCodec;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.AckBlock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Reads which messages an endpoint acknowledged. It goes backwards through the record, one page of blocks at a time. A damaged block ends
 * the record like a deleted one [LOG.md L38]. Thread-safe; blocks on the database.
 */
public record AckReader(VpnCore core) {
    private static final System.Logger LOG = SafeLogger.of(AckReader.class);
    /** Pages grow, because the periodic check of restore points reads only the newest blocks. */
    private static final int MIN_BLOCKS_PER_PAGE = 4;

    private static final int MAX_BLOCKS_PER_PAGE = 128;

    /**
     * The acknowledgements of a period.
     *
     * @param msgIds the ids under which the messages were published
     * @param commits the commits that hold exactly these acknowledgements of the endpoint
     * @param completeFromMillis a time from which none is missing; later than the period's start only if the record begins there
     */
    public record Found(Roaring64Bitmap msgIds, CommitRange commits, long completeFromMillis) {}

    /** The blocks in memory, and the position after the last commit, at one moment. */
    private record End(List<AckBlock> blocks, long offset, AckBlock.Position position) {}

    /** Both bounds are inclusive. */
    public Found between(long endpointId, long fromMillis, long throughMillis) {
        Roaring64Bitmap msgIds = new Roaring64Bitmap();
        LongSummaryStatistics commits = new LongSummaryStatistics();
        AckBlock.Position reached = read(first -> first.timeMillis() <= fromMillis, (group, msgId) -> {
            if (group.endpointId() == endpointId
                    && group.timeMillis() >= fromMillis
                    && group.timeMillis() <= throughMillis) {
                msgIds.addLong(msgId);
                commits.accept(group.commitNo());
            }
        });
        return new Found(
                msgIds, new CommitRange(commits.getMin(), Math.max(0, commits.getMax())), reached.timeMillis());
    }

    /** Reads as much of a range of commits as is recorded. {@code completeFromMillis} is 0 if that is all of it. */
    public Found in(long endpointId, CommitRange commits, @Nullable RollForward rollForward) {
        Roaring64Bitmap msgIds = new Roaring64Bitmap();
        AckBlock.Position reached = visit(commits, (group, msgId) -> {
            if (group.endpointId() == endpointId
                    && (rollForward == null || group.isLostAfter(rollForward.pointCommitNo()))) {
                msgIds.addLong(msgId);
            }
        });
        if (rollForward != null) {
            rollForward.savedMsgIds().forEach(msgIds::removeLong);
        }
        if (reached.commitNo() <= commits.first()) {
            return new Found(msgIds, commits, 0);
        }
        return new Found(
                msgIds, new CommitRange(reached.commitNo(), commits.last()), Math.max(1, reached.timeMillis()));
    }

    /** Visits the acknowledgements of all endpoints in these commits, and returns a position from which none was missing. */
    public AckBlock.Position visit(CommitRange commits, AckBlockCodec.AckVisitor visitor) {
        return read(first -> first.commitNo() <= commits.first(), (group, msgId) -> {
            if (commits.contains(group.commitNo())) {
                visitor.visit(group, msgId);
            }
        });
    }

    /** Like {@link #visit}, with all that is recorded. Returns false if the record lacks some of the commits. */
    public boolean visitInDetail(CommitRange commits, BiConsumer<AckBlockCodec.Group, Consumption> visitor) {
        AckBlock.Position reached = readBlocks(
                end(),
                first -> first.commitNo() <= commits.first(),
                block -> AckBlockCodec.readWithOrder(block, (group, consumed) -> {
                    if (commits.contains(group.commitNo())) {
                        visitor.accept(group, consumed);
                    }
                }));
        return reached.commitNo() <= commits.first();
    }

    /** Prepares to read an endpoint's acknowledgements in their order. Returns null if the record lacks some of the commits. */
    @Nullable
    OrderedAcks inOrder(long endpointId, CommitRange commits, @Nullable RollForward rollForward) {
        End end = end();
        OrderedAcks acks = new OrderedAcks(
                core.store().acks(),
                end.blocks(),
                commits,
                group -> group.endpointId() == endpointId
                        && (rollForward == null || group.isLostAfter(rollForward.pointCommitNo())));
        if (readBlocks(end, first -> first.commitNo() <= commits.first(), acks::survey)
                        .commitNo()
                > commits.first()) {
            return null;
        }
        if (rollForward != null) {
            rollForward.savedMsgIds().forEach(acks::exclude);
        }
        return acks;
    }

    private AckBlock.Position read(Predicate<AckBlock.Position> isEarlyEnough, AckBlockCodec.AckVisitor visitor) {
        return readBlocks(end(), isEarlyEnough, block -> AckBlockCodec.read(block, visitor));
    }

    private End end() {
        return core.callOnCommitter(state -> new End(
                state.acks().newest(core.store().vpn()),
                state.acks().endOffset(),
                new AckBlock.Position(state.lastCommitNo() + 1, state.lastTimeMillis())));
    }

    /** Reads back to a block that starts early enough, and returns the position from which everything was visited. */
    private AckBlock.Position readBlocks(
            End end, Predicate<AckBlock.Position> isEarlyEnough, Predicate<AckBlock> reader) {
        Deque<AckBlock> page = new ArrayDeque<>();
        end.blocks().forEach(page::addFirst);
        AckBlock.Position reached = end.position();
        int pageSize = MIN_BLOCKS_PER_PAGE;
        for (long offset = end.offset(); offset > 0; ) {
            if (page.isEmpty()) {
                page.addAll(core.store().acks().newestBefore(offset, pageSize));
                pageSize = Math.min(2 * pageSize, MAX_BLOCKS_PER_PAGE);
            }
            AckBlock block = page.poll();
            if (block == null) {
                break;
            }
            if (block.endOffset() != offset || !reader.test(block)) {
                LOG.log(
                        System.Logger.Level.ERROR,
                        "The record of acknowledgements of VPN '" + core.store().vpn() + "' is damaged before offset "
                                + offset);
                break;
            }
            reached = block.first();
            offset = isEarlyEnough.test(reached) ? 0 : block.startOffset();
        }
        return reached;
    }
}
