package io.reprise.broker.model.store;

import jakarta.persistence.MappedSuperclass;

/** A row that contains the effects of the log up to a commit [LOG.md L15]. */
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
