package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** An endpoint's totals as of a commit. */
@Entity
@Table(name = "endpoint_total")
@IdClass(EndpointTotal.Key.class)
public class EndpointTotal extends CheckpointRow {

    @Id
    private long endpointId;

    private long generation;

    private long msgCount;

    private long sizeBytes;

    private byte[] horizons = new byte[0];

    private byte[] replay = new byte[0];

    /** For the persistence provider. */
    public EndpointTotal() {}

    public EndpointTotal(
            String vpn,
            long endpointId,
            long asOf,
            long generation,
            long msgCount,
            long sizeBytes,
            byte[] horizons,
            byte[] replay) {
        super(vpn, asOf);
        this.endpointId = endpointId;
        this.generation = generation;
        this.msgCount = msgCount;
        this.sizeBytes = sizeBytes;
        this.horizons = horizons;
        this.replay = replay;
    }

    public long endpointId() {
        return endpointId;
    }

    /** Returns the total size of the endpoint's messages. */
    public long sizeBytes() {
        return sizeBytes;
    }

    /** Returns, encoded, the highest id per priority that may have been delivered without a record [LOG.md L24]; empty if none. */
    public byte[] horizons() {
        return horizons;
    }

    /** Returns the encoded backlogs and replay progress; empty if the endpoint was never replayed. */
    public byte[] replay() {
        return replay;
    }

    public record Key(String vpn, long endpointId) implements Serializable {}
}
