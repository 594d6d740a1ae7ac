package io.reprise.broker.model.publish;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.transaction.xa.Xid;

/** An immutable {@link Xid} with value equality, so that ids of different implementations can be compared. */
public final class BranchId implements Xid {
    private static final int NARAYANA_FORMAT = 131077;
    private static final int NARAYANA_UID_BYTES = 28;

    private final int formatId;
    private final byte[] globalTransactionId;
    private final byte[] branchQualifier;

    /** Each transaction looks its id up in several maps. */
    private final int hash;

    public BranchId(int formatId, byte[] globalTransactionId, byte[] branchQualifier) {
        this.formatId = formatId;
        this.globalTransactionId = globalTransactionId.clone();
        this.branchQualifier = branchQualifier.clone();
        hash = 31 * (31 * formatId + Arrays.hashCode(globalTransactionId)) + Arrays.hashCode(branchQualifier);
    }

    public static BranchId of(Xid xid) {
        return xid instanceof BranchId branchId
                ? branchId
                : new BranchId(xid.getFormatId(), xid.getGlobalTransactionId(), xid.getBranchQualifier());
    }

    /** Parses the format of {@link #toString}. Throws {@code INVALID_PARAMETER} if the text is malformed. */
    public static BranchId parse(String text) {
        String[] parts = text.split(":", -1);
        if (parts.length != 3) {
            throw malformed(text);
        }
        try {
            return new BranchId(
                    Integer.parseInt(parts[0]),
                    HexFormat.of().parseHex(parts[1]),
                    HexFormat.of().parseHex(parts[2]));
        } catch (IllegalArgumentException e) {
            throw malformed(text);
        }
    }

    private static BrokerException malformed(String text) {
        return BrokerException.refused(
                ErrorCode.INVALID_PARAMETER,
                "xid",
                "'" + text + "'",
                "a decimal format id, a hexadecimal global id and a hexadecimal qualifier, as in 131077:0a1b:01");
    }

    /** Returns whether both branches belong to the same global transaction. */
    public boolean isInTransactionOf(BranchId other) {
        return formatId == other.formatId && Arrays.equals(globalTransactionId, other.globalTransactionId);
    }

    /** Returns the transaction node identifier that WildFly appends to the global id; empty for other transaction managers. */
    public Optional<String> transactionNode() {
        int length = globalTransactionId.length - NARAYANA_UID_BYTES;
        return formatId == NARAYANA_FORMAT && length > 0
                ? Optional.of(new String(globalTransactionId, NARAYANA_UID_BYTES, length, StandardCharsets.UTF_8))
                : Optional.empty();
    }

    @Override
    public int getFormatId() {
        return formatId;
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return globalTransactionId.clone();
    }

    @Override
    public byte[] getBranchQualifier() {
        return branchQualifier.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BranchId that
                && formatId == that.formatId
                && Arrays.equals(globalTransactionId, that.globalTransactionId)
                && Arrays.equals(branchQualifier, that.branchQualifier);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        HexFormat hex = HexFormat.of();
        return formatId + ":" + hex.formatHex(globalTransactionId) + ":" + hex.formatHex(branchQualifier);
    }
}
