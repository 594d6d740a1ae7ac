package io.reprise.broker.ra.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.BranchId;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.transaction.xa.Xid;

/**
 * Stores a client's Xid together with its user name, so that no other user can see or complete the branch. The stored Xid has a format
 * of its own, so this server's transaction manager never takes the branch for an orphan of its own, even if both servers have the same
 * node identifier. Its qualifier is the original format, the original qualifier after its length, and the user name.
 */
record OwnedXids(String username) {
    /** "CORE" in ASCII. */
    private static final int FORMAT = 0x434F5245;

    BranchId stored(Xid xid) {
        byte[] qualifier = xid.getBranchQualifier();
        if (qualifier.length > Xid.MAXBQUALSIZE || xid.getGlobalTransactionId().length > Xid.MAXGTRIDSIZE) {
            throw new BrokerException(ErrorCode.INVALID_PARAMETER, "Each part of an Xid may have 64 bytes");
        }
        byte[] user = username.getBytes(UTF_8);
        ByteBuffer owned = ByteBuffer.allocate(Integer.BYTES + 1 + qualifier.length + user.length)
                .putInt(xid.getFormatId())
                .put((byte) qualifier.length)
                .put(qualifier)
                .put(user);
        return new BranchId(FORMAT, xid.getGlobalTransactionId(), owned.array());
    }

    /** Returns the Xid as the client knows it; empty for a branch of another user or of this server. */
    Optional<Xid> original(Xid stored) {
        ByteBuffer owned = ByteBuffer.wrap(stored.getBranchQualifier());
        if (stored.getFormatId() != FORMAT || owned.remaining() <= Integer.BYTES) {
            return Optional.empty();
        }
        int format = owned.getInt();
        byte[] qualifier = new byte[Math.min(Byte.toUnsignedInt(owned.get()), owned.remaining())];
        return owned.get(qualifier).equals(ByteBuffer.wrap(username.getBytes(UTF_8)))
                ? Optional.of(new BranchId(format, stored.getGlobalTransactionId(), qualifier))
                : Optional.empty();
    }
}
