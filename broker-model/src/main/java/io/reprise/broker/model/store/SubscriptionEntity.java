package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A topic filter of an endpoint. */
@Entity
@Table(name = "subscription")
@IdClass(SubscriptionEntity.Key.class)
public class SubscriptionEntity extends VpnRow {

    @Id
    private long endpointId;

    @Id
    private String filter = "";

    /** For the persistence provider. */
    public SubscriptionEntity() {}

    public SubscriptionEntity(String vpn, long endpointId, String filter) {
        super(vpn);
        this.endpointId = endpointId;
        this.filter = filter;
    }

    public long endpointId() {
        return endpointId;
    }

    /** Returns the case-sensitive filter of at most 251 bytes, including the {@code !} of an exception. */
    public String filter() {
        return filter;
    }

    public record Key(String vpn, long endpointId, String filter) implements Serializable {}
}
