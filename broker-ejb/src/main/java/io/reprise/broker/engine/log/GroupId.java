package io.reprise.broker.engine.log;

import io.reprise.broker.engine.log.KeyDigest.Use;
import io.reprise.broker.model.message.Message;

/**
 * The number that stands for a message's {@code JMSXGroupID} in the log and in memory; 0 means no group [ADR 36]. It is one more
 * than a value whose low 32 bits are the {@link KeyHash}, which chooses the partition, and whose high bits come from the
 * {@link KeyDigest}. Format level 1 has no digest bits, so such an id may mean any group with its checksum.
 */
public final class GroupId {
    private static final long MAX_DIGEST = Integer.MAX_VALUE - 1;

    private GroupId() {}

    static long of(Message message) {
        Integer checksum = KeyHash.of(message);
        if (checksum == null) {
            return 0;
        }
        long digest = digestOf(message);
        return ((digest << Integer.SIZE) | Integer.toUnsignedLong(checksum)) + 1;
    }

    private static long digestOf(Message message) {
        String group = String.valueOf(message.properties().get(KeyHash.PROPERTY));
        return 1 + Long.remainderUnsigned(KeyDigest.of(Use.GROUP, "", group).high(), MAX_DIGEST);
    }

    public static int checksum(long id) {
        return (int) (id - 1);
    }

    /** Returns up to 31 bits, which are 0 only for an id of format level 1. */
    public static int digest(long id) {
        return (int) ((id - 1) >>> Integer.SIZE);
    }
}
