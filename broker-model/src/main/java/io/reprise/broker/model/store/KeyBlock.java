package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** The checkpointed keys of one kind, for a range of message ids on one backlog or in the whole VPN [LOG.md L15]. */
@Entity
@Table(name = "key_block")
@IdClass(KeyBlock.Key.class)
public class KeyBlock extends VpnRow {
    @Id
    private int kind;

    @Id
    private long endpointId;

    @Id
    private int generation;

    @Id
    private long base;

    private byte[] content = {};

    /** For the persistence provider. */
    public KeyBlock() {}

    public KeyBlock(String vpn, int kind, long endpointId, int generation, long base, byte[] content) {
        super(vpn);
        this.kind = kind;
        this.endpointId = endpointId;
        this.generation = generation;
        this.base = base;
        this.content = content;
    }

    public int kind() {
        return kind;
    }

    public long endpointId() {
        return endpointId;
    }

    /** Returns the number of the endpoint's backlog [LOG.md L22], or 0 if the keys belong to the VPN. */
    public int generation() {
        return generation;
    }

    /** Returns the lowest message id that the row may hold. */
    public long base() {
        return base;
    }

    public byte[] content() {
        return content;
    }

    public record Key(String vpn, int kind, long endpointId, int generation, long base) implements Serializable {}
}
