package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** The configuration of a queue or durable topic endpoint. Endpoint ids are never reused [LOG.md L12]. */
@Entity
@Table(name = "endpoint")
@IdClass(EndpointEntity.Key.class)
public class EndpointEntity extends SettingsRow {

    @Id
    private long endpointId;

    private String kind = "";

    private String name = "";

    /** For the persistence provider. */
    public EndpointEntity() {}

    public EndpointEntity(
            String vpn, long endpointId, String kind, String name, String settings, long version, long created) {
        super(vpn, settings, version, created);
        this.endpointId = endpointId;
        this.kind = kind;
        this.name = name;
    }

    /** Returns the surrogate key, starting at 1. */
    public long endpointId() {
        return endpointId;
    }

    /** Returns the endpoint's kind, which has at most 16 characters. */
    public String kind() {
        return kind;
    }

    /** Returns the name, which has at most 200 characters. It is case-sensitive, and unique within the VPN and kind. */
    public String name() {
        return name;
    }

    public record Key(String vpn, long endpointId) implements Serializable {}
}
