package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/**
 * Records a change of owner and the first {@link LogEntry} that the new owner wrote. Such entries are never deleted,
 * because their commit numbers are the only ones that a former owner could still try to insert [LOG.md L7].
 */
@Entity
@Table(name = "vpn_takeover")
@IdClass(VpnTakeover.Key.class)
public class VpnTakeover extends VpnRow {

    @Id
    private long epoch;

    private long commitNo;

    private String node = "";

    /** In Unix milliseconds, by the database's clock. */
    private long since;

    /** For the persistence provider. */
    public VpnTakeover() {}

    public VpnTakeover(String vpn, long epoch, long commitNo, String node, long since) {
        super(vpn);
        this.epoch = epoch;
        this.commitNo = commitNo;
        this.node = node;
        this.since = since;
    }

    /** Returns the new owner's display name. */
    public String node() {
        return node;
    }

    public record Key(String vpn, long epoch) implements Serializable {}
}
