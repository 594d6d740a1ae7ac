package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** The stored state of one client session, such as an MQTT session, as of the last checkpoint. */
@Entity
@Table(name = "client_session")
@IdClass(ClientSessionRow.Key.class)
public class ClientSessionRow extends VpnRow {

    @Id
    private String sessionId = "";

    private byte[] content = {};

    /** For the persistence provider. */
    public ClientSessionRow() {}

    public ClientSessionRow(String vpn, String sessionId, byte[] content) {
        super(vpn);
        this.sessionId = sessionId;
        this.content = content;
    }

    public String sessionId() {
        return sessionId;
    }

    public byte[] content() {
        return content;
    }

    public record Key(String vpn, String sessionId) implements Serializable {}
}
