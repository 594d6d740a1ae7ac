package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A topic filter of a VPN's replay log. */
@Entity
@Table(name = "replay_log_filter")
@IdClass(ReplayLogFilterEntity.Key.class)
public class ReplayLogFilterEntity extends VpnRow {

    @Id
    private String filter = "";

    /** For the persistence provider. */
    public ReplayLogFilterEntity() {}

    public ReplayLogFilterEntity(String vpn, String filter) {
        super(vpn);
        this.filter = filter;
    }

    /** Returns the case-sensitive filter of at most 251 bytes, including the {@code !} of an exception. */
    public String filter() {
        return filter;
    }

    public record Key(String vpn, String filter) implements Serializable {}
}
