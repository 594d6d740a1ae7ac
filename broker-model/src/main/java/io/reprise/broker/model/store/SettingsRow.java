package io.reprise.broker.model.store;

import jakarta.persistence.MappedSuperclass;

/** The versioned settings of an object in a VPN. */
@MappedSuperclass
public abstract class SettingsRow extends VpnRow {
    private String settings = "";
    private long version;
    private long created;

    SettingsRow() {}

    SettingsRow(String vpn, String settings, long version, long created) {
        super(vpn);
        this.settings = settings;
        this.version = version;
        this.created = created;
    }

    /** Returns the JSON object of the management API. A missing attribute has its default. */
    public String settings() {
        return settings;
    }

    /** Returns a number that rises with every change. */
    public long version() {
        return version;
    }

    /** Returns the creation time in epoch milliseconds. */
    public long created() {
        return created;
    }
}
