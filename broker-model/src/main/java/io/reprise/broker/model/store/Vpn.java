package io.reprise.broker.model.store;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A VPN's identity and settings. */
@Entity
@Table(name = "vpn")
public class Vpn {
    @Id
    private String name = "";

    @Column(updatable = false)
    private long origin;

    @Column(updatable = false)
    private long created;

    @Column(name = "origin_commit_no", updatable = false)
    private long originCommitNo;

    private String settings = "{}";

    private long version = 1;

    /** For the persistence provider. */
    public Vpn() {}

    public Vpn(String name, long origin, long created, long originCommitNo, String settings, long version) {
        this.name = name;
        this.origin = origin;
        this.created = created;
        this.originCommitNo = originCommitNo;
        this.settings = settings;
        this.version = version;
    }

    /** Returns the name, which has 1–32 characters. */
    public String name() {
        return name;
    }

    /** Returns the random value that forms the first half of the VPN's {@code replicationGroupMsgId} values. */
    public long origin() {
        return origin;
    }

    /** Returns the creation time in Unix milliseconds. */
    public long created() {
        return created;
    }

    /** Returns the commit at which {@link #origin} last changed, as after a restore; 0 if it has never changed. */
    public long originCommitNo() {
        return originCommitNo;
    }

    /** Returns the settings as the management API's JSON object. A missing attribute has its default. */
    public String settings() {
        return settings;
    }

    /** Returns a number that increases with every change of the settings. */
    public long version() {
        return version;
    }
}
