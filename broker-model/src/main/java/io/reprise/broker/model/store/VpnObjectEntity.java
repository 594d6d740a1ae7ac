package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** A VPN's named configuration object, other than an endpoint or the replay log. */
@Entity
@Table(name = "vpn_object")
@IdClass(VpnObjectEntity.Key.class)
public class VpnObjectEntity extends SettingsRow {

    @Id
    private String kind = "";

    @Id
    private String parent = "";

    @Id
    private String name = "";

    /** For the persistence provider. */
    public VpnObjectEntity() {}

    public VpnObjectEntity(
            String vpn, String kind, String parent, String name, String settings, long version, long created) {
        super(vpn, settings, version, created);
        this.kind = kind;
        this.parent = parent;
        this.name = name;
    }

    /** Returns the name of an {@link io.reprise.broker.model.object.ObjectKind} constant. */
    public String kind() {
        return kind;
    }

    /** Returns the parent object's name; empty for a top-level object. */
    public String parent() {
        return parent;
    }

    /** Returns the case-sensitive name. */
    public String name() {
        return name;
    }

    public record Key(String vpn, String kind, String parent, String name) implements Serializable {}
}
