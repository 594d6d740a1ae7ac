package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.ConsumptionCodec;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.WorkOrder;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.store.AckBlock;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/**
 * Builds and reads the content of an {@link AckBlock}: a format number, groups of acknowledgements, and a CRC-32C. A group has a commit
 * number, a time, an endpoint id, a count and the message ids. Commit numbers, times and ids are differences from the previous one. A
 * count of 0 is followed by the endpoint's new {@link Group#recoveryCommitNo}, and then by the real count. From format level 3
 * on, blocks are <em>ordered</em>: each commit number and time is followed by a list of {@link Consumption}s. Not thread-safe.
 */
public final class AckBlockCodec {
    private static final int FORMAT = 1;
    private static final int ORDERED_FORMAT = 2;

    private final WireWriter out = new WireWriter(256);
    private final ConsumptionCodec consumptions = new ConsumptionCodec();
    private final boolean ordered;
    private final Map<Long, Long> recoveries = new HashMap<>();
    private final long startOffset;
    private final AckBlock.Position first;
    private AckBlock.Position written;
    private AckBlock.Position last;
    private long lastMsgId;
    private long highestMsgId;

    /**
     * The commit in which an endpoint acknowledged some messages.
     *
     * @param recoveryCommitNo where the recovery began that replayed them from a restore point; 0 for other deliveries
     */
    public record Group(long endpointId, long commitNo, long timeMillis, long recoveryCommitNo) {
        /** Whether a backup at that commit lacks this work. A later recovery only repeats work that is recorded already [LOG.md L39]. */
        public boolean isLostAfter(long pointCommitNo) {
            return commitNo > pointCommitNo && recoveryCommitNo <= pointCommitNo;
        }
    }

    /** Receives one acknowledgement, with the id under which the message was published. */
    public interface AckVisitor {
        void visit(Group group, long msgId);
    }

    AckBlockCodec(long startOffset, AckBlock.Position first, boolean ordered) {
        this.ordered = ordered;
        this.startOffset = startOffset;
        this.first = first;
        this.written = first;
        this.last = first;
        if (ordered) {
            beginOrdered();
        } else {
            out.writeByte(FORMAT);
        }
    }

    private void beginOrdered() {
        out.writeByte(ORDERED_FORMAT);
    }

    boolean isOrdered() {
        return ordered;
    }

    void addOrdered(AckBlock.Position entry, List<Consumption> acknowledgements) {
        out.writeVarLong(entry.commitNo() - last.commitNo()).writeSigned(entry.timeMillis() - last.timeMillis());
        consumptions.writeAll(out, acknowledgements);
        acknowledgements.forEach(each -> highestMsgId = Math.max(highestMsgId, each.msgId()));
        last = entry;
    }

    void add(
            AckBlock.Position entry,
            List<Effect> effects,
            Map<Long, Long> rootMsgIds,
            ToLongFunction<Removed> recovery) {
        last = entry;
        for (Effect effect : effects) {
            if (effect instanceof Removed removed && removed.reason() == Removal.ACKNOWLEDGED) {
                addGroup(removed, rootMsgIds, recovery.applyAsLong(removed));
            }
        }
    }

    private void addGroup(Removed removed, Map<Long, Long> rootMsgIds, long recoveryCommitNo) {
        out.writeVarLong(last.commitNo() - written.commitNo()).writeSigned(last.timeMillis() - written.timeMillis());
        out.writeVarLong(removed.endpointId());
        if (recoveryCommitNo != recoveries.getOrDefault(removed.endpointId(), 0L) || removed.msgIds().length == 0) {
            recoveries.put(removed.endpointId(), recoveryCommitNo);
            out.writeVarInt(0).writeVarLong(recoveryCommitNo);
        }
        out.writeVarInt(removed.msgIds().length);
        written = last;
        for (long msgId : removed.msgIds()) {
            long published = rootMsgIds.isEmpty() ? msgId : rootMsgIds.getOrDefault(msgId, msgId);
            out.writeSigned(published - lastMsgId);
            lastMsgId = published;
            highestMsgId = Math.max(highestMsgId, published);
        }
    }

    int sizeBytes() {
        return out.size() + Integer.BYTES;
    }

    long endOffset() {
        return startOffset + sizeBytes();
    }

    long lastCommitNo() {
        return last.commitNo();
    }

    AckBlock toRow(String vpn) {
        byte[] groups = out.toByteArray();
        ByteBuffer content =
                ByteBuffer.allocate(sizeBytes()).put(groups).putInt(EntryCodec.crc32c(groups, 0, groups.length));
        return new AckBlock(vpn, startOffset, first, last, highestMsgId, content.array());
    }

    /** Visits the acknowledgements in commit order. Returns false, and visits none, if the block is damaged. */
    public static boolean read(AckBlock block, AckVisitor visitor) {
        return readWithOrder(block, (group, consumed) -> visitor.visit(group, consumed.msgId()));
    }

    /** Like {@link #read}. A block without orders counts each group as one transaction. */
    public static boolean readWithOrder(AckBlock block, BiConsumer<Group, Consumption> visitor) {
        byte[] content = block.content();
        if (!EntryCodec.isIntact(content) || (content[0] != FORMAT && content[0] != ORDERED_FORMAT)) {
            return false;
        }
        WireReader in = new WireReader(content, 1, content.length - 1 - Integer.BYTES);
        if (content[0] == FORMAT) {
            readGroups(block, in, visitor);
        } else {
            readOrdered(block, in, visitor);
        }
        return true;
    }

    private static void readOrdered(AckBlock block, WireReader in, BiConsumer<Group, Consumption> visitor) {
        ConsumptionCodec codec = new ConsumptionCodec();
        for (AckBlock.Position entry = block.first(); in.hasMore(); ) {
            entry = new AckBlock.Position(entry.commitNo() + in.readVarLong(), entry.timeMillis() + in.readSigned());
            for (Consumption each : codec.readAll(in)) {
                visitor.accept(
                        new Group(each.endpointId(), entry.commitNo(), entry.timeMillis(), each.recoveryCommitNo()),
                        each);
            }
        }
    }

    private static void readGroups(AckBlock block, WireReader in, BiConsumer<Group, Consumption> visitor) {
        int index = 0;
        long commitNo = block.first().commitNo();
        long timeMillis = block.first().timeMillis();
        long msgId = 0;
        Map<Long, Long> recoveries = new HashMap<>();
        while (in.hasMore()) {
            long commits = in.readVarLong();
            commitNo += commits;
            index = commits == 0 ? index : 0;
            timeMillis += in.readSigned();
            long endpointId = in.readVarLong();
            int count = in.readCount();
            if (count == 0) {
                recoveries.put(endpointId, in.readVarLong());
                count = in.readCount();
            }
            Group group = new Group(endpointId, commitNo, timeMillis, recoveries.getOrDefault(endpointId, 0L));
            long order = WorkOrder.inEntry(commitNo, index);
            index += count;
            for (int left = count; left > 0; left--) {
                msgId += in.readSigned();
                visitor.accept(group, new Consumption(endpointId, msgId, order, group.recoveryCommitNo(), null));
                order = WorkOrder.following(order);
            }
        }
    }
}
