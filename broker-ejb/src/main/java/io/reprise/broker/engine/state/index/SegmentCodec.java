package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.state.index.SegmentSummary.HeldEntry;
import io.reprise.broker.engine.state.index.SegmentSummary.Logged;
import io.reprise.broker.engine.state.index.SegmentSummary.Range;
import io.reprise.broker.engine.state.index.SegmentSummary.Usage;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.store.EntrySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Converts between a {@link SegmentSummary} and its row, whose content ends with a checksum. */
final class SegmentCodec {
    private static final int FORMAT = 1;

    private SegmentCodec() {}

    static EntrySegment encode(String vpn, SegmentSummary summary) {
        Range range = summary.range();
        Logged logged = summary.logged();
        Usage usage = summary.usage();
        WireWriter out = new WireWriter(64 + 10 * summary.held().size());
        out.writeByte(FORMAT).writeVarLong(range.firstMsgId()).writeVarLong(range.endMsgId());
        out.writeVarLong(logged.firstMsgId()).writeVarLong(logged.firstMillis());
        out.writeVarLong(logged.lastMsgId()).writeVarLong(logged.lastMillis());
        out.writeVarLong(logged.total().messages()).writeVarLong(logged.total().sizeBytes());
        out.writeVarInt(usage.entries()).writeVarLong(usage.storedBytes()).writeVarLong(usage.neededBytes());
        out.writeByte(usage.hasUploads() ? 1 : 0).writeByte(usage.tidy() ? 1 : 0);
        out.writeVarInt(summary.held().size());
        for (HeldEntry held : summary.held()) {
            out.writeVarLong(held.commitNo() - range.firstCommitNo());
            out.writeVarLong(held.firstMsgId() - range.firstMsgId());
            out.writeVarInt(held.messages()).writeVarInt(held.bodyBytes());
            out.writeVarInt(held.references()).writeByte(held.canShrink() ? 1 : 0);
        }
        byte[] fields = out.toByteArray();
        byte[] content = ByteBuffer.allocate(fields.length + Integer.BYTES)
                .put(fields)
                .putInt(EntryCodec.crc32c(fields, 0, fields.length))
                .array();
        return new EntrySegment(vpn, range.firstCommitNo(), range.endCommitNo(), content);
    }

    /** @throws MalformedWireException if the row is damaged, or of a newer format */
    static SegmentSummary decode(EntrySegment row) {
        WireReader in = new WireReader(verified(row.content()));
        int format = in.readByte();
        if (format != FORMAT) {
            throw new MalformedWireException("entry segment of format " + format + ", known: " + FORMAT);
        }
        Range range = new Range(row.firstCommitNo(), row.endCommitNo(), in.readVarLong(), in.readVarLong());
        Logged logged = new Logged(
                in.readVarLong(),
                in.readVarLong(),
                in.readVarLong(),
                in.readVarLong(),
                new LogPosition(in.readVarLong(), in.readVarLong()));
        Usage usage =
                new Usage(in.readVarInt(), in.readVarLong(), in.readVarLong(), in.readByte() != 0, in.readByte() != 0);
        List<HeldEntry> held = new ArrayList<>();
        for (int left = in.readCount(); left > 0; left--) {
            held.add(new HeldEntry(
                    range.firstCommitNo() + in.readVarLong(),
                    range.firstMsgId() + in.readVarLong(),
                    in.readVarInt(),
                    in.readVarInt(),
                    in.readVarInt(),
                    in.readByte() != 0));
        }
        in.requireEnd();
        return new SegmentSummary(range, logged, usage, List.copyOf(held));
    }

    private static byte[] verified(byte[] content) {
        int length = content.length - Integer.BYTES;
        if (length < 0 || ByteBuffer.wrap(content).getInt(length) != EntryCodec.crc32c(content, 0, length)) {
            throw new MalformedWireException("the entry segment does not match its checksum");
        }
        return Arrays.copyOf(content, length);
    }
}
