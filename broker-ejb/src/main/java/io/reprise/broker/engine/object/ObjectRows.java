package io.reprise.broker.engine.object;

import io.reprise.broker.engine.store.SettingsJson;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.store.VpnObjectEntity;

/** Converts between configuration objects and JPA entities. Stateless. */
public final class ObjectRows {
    private ObjectRows() {}

    public static VpnObjectEntity toEntity(String vpn, ObjectView object) {
        ObjectName name = object.name();
        return new VpnObjectEntity(
                vpn,
                name.kind().name(),
                name.parent(),
                name.name(),
                SettingsJson.write(object.values()),
                object.version(),
                object.createdMillis());
    }

    public static ObjectView toObject(VpnObjectEntity row) {
        ObjectKind kind = ObjectKind.valueOf(row.kind());
        return new ObjectView(
                new ObjectName(kind, row.parent(), row.name()),
                SettingsJson.readInto(kind.attributes().defaults(), row.settings()),
                row.version(),
                row.created());
    }
}
