package io.reprise.broker.ra.xa;

import java.nio.ByteBuffer;
import java.util.UUID;
import javax.transaction.xa.Xid;

/** The Xid of a local transaction, which no transaction manager knows. It is never prepared or stored. */
public record LocalXid(UUID id) implements Xid {
    private static final int FORMAT = 0x4C4F434C;

    public static LocalXid next() {
        return new LocalXid(UUID.randomUUID());
    }

    @Override
    public int getFormatId() {
        return FORMAT;
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    @Override
    public byte[] getBranchQualifier() {
        return new byte[0];
    }
}
