package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A named position in a VPN's record of acknowledgements [LOG.md L39]. */
@Entity
@Table(name = "restore_point")
@IdClass(RestorePointRow.Key.class)
public class RestorePointRow extends VpnRow {
    @Id
    private String name = "";

    private byte[] content = {};

    /** For the persistence provider. */
    public RestorePointRow() {}

    public RestorePointRow(String vpn, String name, byte[] content) {
        super(vpn);
        this.name = name;
        this.content = content;
    }

    public String name() {
        return name;
    }

    public byte[] content() {
        return content;
    }

    public record Key(String vpn, String name) implements Serializable {}
}
