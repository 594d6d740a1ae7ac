package io.reprise.broker.model.store;

import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;

/** A row whose primary key starts with the name of its VPN. */
@MappedSuperclass
public abstract class VpnRow {
    @Id
    private String vpn = "";

    VpnRow() {}

    VpnRow(String vpn) {
        this.vpn = vpn;
    }

    public String vpn() {
        return vpn;
    }
}
