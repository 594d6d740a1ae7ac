package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A recovery of an application's database [LOG.md L46]. */
@Entity
@Table(name = "recovery")
@IdClass(RecoveryRow.Key.class)
public class RecoveryRow extends VpnRow {

    @Id
    private long recoveryId;

    private byte[] content = {};

    /** For the persistence provider. */
    public RecoveryRow() {}

    public RecoveryRow(String vpn, long recoveryId, byte[] content) {
        super(vpn);
        this.recoveryId = recoveryId;
        this.content = content;
    }

    public long recoveryId() {
        return recoveryId;
    }

    public byte[] content() {
        return content;
    }

    public record Key(String vpn, long recoveryId) implements Serializable {}
}
