package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/**
 * Part of an endpoint's backlog, stored as a compressed set of message ids [LOG.md L14]. Its messages belong to one
 * <em>lane</em>: they have the same priority, partition and range of time to live.
 */
@Entity
@Table(name = "backlog")
@IdClass(BacklogRow.Key.class)
public class BacklogRow extends CheckpointRow {

    @Id
    private long endpointId;

    @Id
    private long generation;

    @Id
    private int lane;

    @Id
    private long base;

    private long endExclusive;

    private long adds;

    private long cardinality;

    private byte[] bits = {};

    /** For the persistence provider. */
    public BacklogRow() {}

    public BacklogRow(
            String vpn,
            long endpointId,
            long generation,
            int lane,
            long base,
            long asOf,
            long endExclusive,
            long adds,
            long cardinality,
            byte[] bits) {
        super(vpn, asOf);
        this.endpointId = endpointId;
        this.generation = generation;
        this.lane = lane;
        this.base = base;
        this.endExclusive = endExclusive;
        this.adds = adds;
        this.cardinality = cardinality;
        this.bits = bits;
    }

    public long endpointId() {
        return endpointId;
    }

    /** Returns which of the endpoint's backlogs the row belongs to. Each replay starts new backlogs [LOG.md L22]. */
    public long generation() {
        return generation;
    }

    /** Returns the lane's encoded priority, range of time to live and partition. */
    public int lane() {
        return lane;
    }

    /** Returns the lowest id that the row may hold. */
    public long base() {
        return base;
    }

    /** Returns the exclusive upper bound of the ids; 0 while this is the lane's last, open row. */
    public long endExclusive() {
        return endExclusive;
    }

    /** Returns the number of ids ever added. */
    public long adds() {
        return adds;
    }

    /** Returns the number of ids currently in the row. */
    public long cardinality() {
        return cardinality;
    }

    /** Returns the compressed bitmap. A chunk is split when it reaches 8 KB. */
    public byte[] bits() {
        return bits;
    }

    public record Key(String vpn, long endpointId, long generation, int lane, long base) implements Serializable {}
}
