package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** The progress or result of an erasure job [LOG.md L41]. */
@Entity
@Table(name = "erasure")
@IdClass(ErasureRow.Key.class)
public class ErasureRow extends VpnRow {
    @Id
    private String jobId = "";

    private byte[] content = {};

    /** For the persistence provider. */
    public ErasureRow() {}

    public ErasureRow(String vpn, String jobId, byte[] content) {
        super(vpn);
        this.jobId = jobId;
        this.content = content;
    }

    public String jobId() {
        return jobId;
    }

    public byte[] content() {
        return content;
    }

    public record Key(String vpn, String jobId) implements Serializable {}
}
