package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Table;

/** The replay log of a VPN, which has one at most [spec 2.1]. What it holds is in the log's entries. */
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

    /** At most 185 characters, case-sensitive. */
    public String name() {
        return name;
    }
}
