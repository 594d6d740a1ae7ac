package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/**
 * A chunk of a large message body or prepared branch. The sender's thread stores it first, and it takes effect only
 * when a committed {@link LogEntry} refers to it [LOG.md L4]. The database also records its creation time.
 */
@Entity
@Table(name = "body_chunk")
@IdClass(BodyChunk.Key.class)
public class BodyChunk extends VpnRow {

    @Id
    private long epoch;

    @Id
    private long upload;

    @Id
    private int chunkNo;

    private byte[] data = {};

    /** For the persistence provider. */
    public BodyChunk() {}

    public BodyChunk(String vpn, long epoch, long upload, int chunkNo, byte[] data) {
        super(vpn);
        this.epoch = epoch;
        this.upload = upload;
        this.chunkNo = chunkNo;
        this.data = data;
    }

    public record Key(String vpn, long epoch, long upload, int chunkNo) implements Serializable {}
}
