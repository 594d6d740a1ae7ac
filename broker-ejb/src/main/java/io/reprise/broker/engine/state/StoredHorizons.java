package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.Arrays;

/**
 * An endpoint's delivery horizons: for each priority, the id up to which messages may be delivered without a prior
 * database write. It also keeps the horizons from before the last unclean stop. A message within those that has no
 * {@link Note} is <em>suspect</em>, because it may have been delivered [LOG.md L24]. Used only by the committer thread.
 */
final class StoredHorizons {
    private final long[] reserved = new long[Lanes.PRIORITIES];
    private final long[] suspect = new long[Lanes.PRIORITIES];

    /** Returns the id up to which messages of this priority may be delivered. */
    long reserved(int priority) {
        return reserved[priority];
    }

    /** Returns the id up to which messages of this priority may have had an unrecorded delivery. */
    long suspect(int priority) {
        return suspect[priority];
    }

    void reserve(int priority, long msgId) {
        reserved[priority] = Math.max(reserved[priority], msgId);
    }

    /** Marks all reserved ids as suspect after a takeover, and returns whether that changed anything. */
    boolean markReservedSuspect() {
        boolean changed = false;
        for (int priority = 0; priority < reserved.length; priority++) {
            changed |= suspect[priority] < reserved[priority];
            suspect[priority] = Math.max(suspect[priority], reserved[priority]);
        }
        return changed;
    }

    /** Cancels the reservations after a clean stop, and returns whether that changed anything. */
    boolean resetReserved() {
        boolean changed = !Arrays.equals(reserved, suspect);
        System.arraycopy(suspect, 0, reserved, 0, reserved.length);
        return changed;
    }

    /** Serialises the horizons for the checkpoint row. The result is empty if nothing is reserved. */
    byte[] serialize() {
        if (Arrays.stream(reserved).allMatch(id -> id == 0)) {
            return new byte[0];
        }
        WireWriter out = new WireWriter(64);
        for (int priority = 0; priority < reserved.length; priority++) {
            out.writeVarLong(reserved[priority]).writeVarLong(suspect[priority]);
        }
        return out.toByteArray();
    }

    /** Reads the output of {@link #serialize}, or throws a {@code MalformedWireException}. */
    void load(byte[] bytes) {
        if (bytes.length == 0) {
            return;
        }
        WireReader in = new WireReader(bytes);
        for (int priority = 0; priority < reserved.length; priority++) {
            reserved[priority] = in.readVarLong();
            suspect[priority] = in.readVarLong();
        }
        in.requireEnd();
    }
}
