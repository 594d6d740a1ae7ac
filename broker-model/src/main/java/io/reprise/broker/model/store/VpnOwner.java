package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Table;

/**
 * The broker that currently owns a VPN. A takeover increments the epoch. Every write transaction except the insert of a
 * {@link LogEntry} updates this row first, and so detects that its broker has lost the VPN [LOG.md L7, L8].
 */
@Entity
@Table(name = "vpn_owner")
public class VpnOwner extends VpnRow {

    /** The ownership epoch, starting at 1. */
    private long epoch;

    /** Every write transaction but a {@link LogEntry} insert increments this, so a decrease reveals lost commits [LOG.md L9]. */
    private long touch;

    private String node = "";

    private long since;

    public long epoch() {
        return epoch;
    }

    /** Returns the owner's display name. */
    public String node() {
        return node;
    }

    /** Returns the takeover time in Unix milliseconds, by the database's clock. */
    public long since() {
        return since;
    }
}
