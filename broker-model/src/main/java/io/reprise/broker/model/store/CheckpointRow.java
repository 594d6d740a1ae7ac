package io.reprise.broker.model.store;

import jakarta.persistence.MappedSuperclass;

/** A row of a checkpoint: part of a VPN's state as it was after a given commit ({@link LogEntry}) [LOG.md L15]. */
@MappedSuperclass
public abstract class CheckpointRow extends VpnRow {
    private long asOf;

    CheckpointRow() {}

    CheckpointRow(String vpn, long asOf) {
        super(vpn);
        this.asOf = asOf;
    }

    /** Returns the number of that commit. */
    public long asOf() {
        return asOf;
    }
}
