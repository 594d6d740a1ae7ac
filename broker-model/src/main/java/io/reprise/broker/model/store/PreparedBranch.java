package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The checkpoint of an XA branch that is in doubt or has a heuristic outcome [LOG.md L26]. */
@Entity
@Table(name = "prepared_branch")
@IdClass(PreparedBranch.Key.class)
public class PreparedBranch extends CheckpointRow {

    @Id
    private int formatId;

    @Id
    private byte[] gtrid = {};

    @Id
    private byte[] bqual = {};

    private long prepareCommitNo;

    private byte[] content = {};

    /** For the persistence provider. */
    public PreparedBranch() {}

    public PreparedBranch(
            String vpn, int formatId, byte[] gtrid, byte[] bqual, long asOf, long prepareCommitNo, byte[] content) {
        super(vpn, asOf);
        this.formatId = formatId;
        this.gtrid = gtrid;
        this.bqual = bqual;
        this.prepareCommitNo = prepareCommitNo;
        this.content = content;
    }

    /** Returns the Xid's format id. */
    public int formatId() {
        return formatId;
    }

    /** Returns the global transaction id, 1–64 bytes. */
    public byte[] gtrid() {
        return gtrid;
    }

    /** Returns the branch qualifier, 0–64 bytes. */
    public byte[] bqual() {
        return bqual;
    }

    /** Returns the commit number of the {@link LogEntry} that prepared the branch, or 0 if the row holds a heuristic outcome. */
    public long prepareCommitNo() {
        return prepareCommitNo;
    }

    public byte[] content() {
        return content;
    }

    public record Key(String vpn, int formatId, byte[] gtrid, byte[] bqual) implements Serializable {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key
                    && vpn.equals(key.vpn)
                    && formatId == key.formatId
                    && Arrays.equals(gtrid, key.gtrid)
                    && Arrays.equals(bqual, key.bqual);
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(gtrid) + Arrays.hashCode(bqual);
        }
    }
}
