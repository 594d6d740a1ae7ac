package io.reprise.broker.engine.log;

import io.reprise.broker.engine.log.Effect.Grouped;
import io.reprise.broker.engine.log.Effect.Replaceable;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Encodes and decodes the keys of a message, and the effects that index them. Stateless. */
final class KeyCodec {
    private static final int GROUP = 1;
    private static final int DUPLICATE_ID = 1 << 1;
    private static final int SCHEDULE = 1 << 2;
    private static final int CANCELS = 1 << 3;
    private static final int LAST_VALUES = 1 << 4;
    private static final int KNOWN_FLAGS = GROUP | DUPLICATE_ID | SCHEDULE | CANCELS | LAST_VALUES;

    private KeyCodec() {}

    static void write(WireWriter out, MessageKeys keys) {
        out.writeByte((keys.group() != 0 ? GROUP : 0)
                | (keys.duplicateId() != null ? DUPLICATE_ID : 0)
                | (keys.schedule() != null ? SCHEDULE : 0)
                | (keys.cancels() ? CANCELS : 0)
                | (keys.lastValues().isEmpty() ? 0 : LAST_VALUES));
        if (keys.group() != 0) {
            out.writeVarLong(keys.group());
        }
        if (keys.duplicateId() != null) {
            write(out, keys.duplicateId());
        }
        if (keys.schedule() != null) {
            write(out, keys.schedule());
        }
        if (!keys.lastValues().isEmpty()) {
            out.writeVarInt(keys.lastValues().size());
            new TreeMap<>(keys.lastValues()).forEach((endpointId, key) -> write(out.writeVarLong(endpointId), key));
        }
    }

    static MessageKeys readKeys(WireReader in) {
        int flags = in.readByte();
        if ((flags & ~KNOWN_FLAGS) != 0) {
            throw new MalformedWireException("key flags " + flags + " are unknown: written by a newer broker");
        }
        return new MessageKeys(
                (flags & GROUP) != 0 ? in.readVarLong() : 0,
                (flags & DUPLICATE_ID) != 0 ? readDigest(in) : null,
                (flags & SCHEDULE) != 0 ? readDigest(in) : null,
                (flags & CANCELS) != 0,
                (flags & LAST_VALUES) != 0 ? readLastValues(in) : Map.of());
    }

    private static Map<Long, KeyDigest> readLastValues(WireReader in) {
        Map<Long, KeyDigest> lastValues = new HashMap<>(2);
        for (int left = in.readCount(); left > 0; left--) {
            lastValues.put(in.readVarLong(), readDigest(in));
        }
        return lastValues;
    }

    static void write(WireWriter out, Grouped grouped) {
        out.writeVarLong(grouped.endpointId()).writeVarInt(grouped.generation());
        out.writeVarLong(grouped.msgId()).writeVarLong(grouped.group());
    }

    static Grouped readGrouped(WireReader in) {
        return new Grouped(in.readVarLong(), in.readVarInt(), in.readVarLong(), in.readVarLong());
    }

    static void write(WireWriter out, Replaceable replaceable) {
        AckRef ref = replaceable.ref();
        out.writeVarLong(ref.endpointId()).writeVarInt(ref.generation());
        out.writeVarLong(ref.msgId()).writeVarInt(ref.sizeBytes());
        write(out, replaceable.key());
        out.writeVarLong(replaceable.untilMillis()).writeByte(replaceable.logged() ? 1 : 0);
        out.writeVarLong(ref.msgId() - replaceable.rootMsgId());
    }

    static Replaceable readReplaceable(WireReader in) {
        AckRef ref = new AckRef(in.readVarLong(), in.readVarInt(), in.readVarLong(), in.readVarInt());
        return new Replaceable(
                ref, readDigest(in), in.readVarLong(), EntryCodec.readBoolean(in), ref.msgId() - in.readVarLong());
    }

    private static void write(WireWriter out, KeyDigest digest) {
        out.writeLong(digest.high()).writeLong(digest.low());
    }

    private static KeyDigest readDigest(WireReader in) {
        return new KeyDigest(in.readLong(), in.readLong());
    }
}
