package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Table;

/** The configuration of a VPN's replay log. A VPN has at most one, and its messages are stored in {@link LogEntry} rows. */
@Entity
@Table(name = "replay_log")
public class ReplayLogEntity extends SettingsRow {

    private String name = "";

    /** For the persistence provider. */
    public ReplayLogEntity() {}

    public ReplayLogEntity(String vpn, String name, String settings, long version, long created) {
        super(vpn, settings, version, created);
        this.name = name;
    }

    /** Returns the name, which is case-sensitive and has at most 185 characters. */
    public String name() {
        return name;
    }
}
