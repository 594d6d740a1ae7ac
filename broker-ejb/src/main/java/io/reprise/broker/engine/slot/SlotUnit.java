package io.reprise.broker.engine.slot;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.List;

/**
 * An admitted work unit as a slot stores it. Its messages are already routed, so that any owner can fold it into the log without
 * refusing it [LOG.md L34].
 *
 * @param body the content of the messages that were not uploaded, as in a log entry
 */
@SuppressWarnings("ArrayRecordComponent")
public record SlotUnit(PreparedWork work, byte[] body) {
    private static final int FORMAT = 1;

    byte[] encode() {
        return new WireWriter(body.length + 256)
                .writeByte(FORMAT)
                .writeBytes(EntryCodec.encodeWork(work))
                .writeBytes(body)
                .toByteArray();
    }

    static SlotUnit decode(byte[] encoded) {
        WireReader in = new WireReader(encoded);
        int format = in.readByte();
        if (format != FORMAT) {
            throw new MalformedWireException("slot format " + format + " is unknown: written by a newer broker");
        }
        SlotUnit unit = new SlotUnit(EntryCodec.decodeWork(in.readBytes()), in.readBytes());
        in.requireEnd();
        return unit;
    }

    /** Returns the work with other acknowledgements. */
    public PreparedWork workWith(List<AckRef> acknowledgements) {
        return new PreparedWork(acknowledgements, work.messages(), work.publishers(), work.batch(), work.consumed());
    }

    /** Returns an upper bound on the bytes that folding the unit adds to a log entry, apart from its placements. */
    int entryBytes() {
        return 128
                + body.length
                + 8 * work.acknowledgements().size()
                + Draft.consumedBytes(work.consumed())
                + Draft.moveBytes(work.messages());
    }
}
