package io.reprise.broker.engine.change;

import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.object.ObjectDirectory;
import io.reprise.broker.engine.object.ObjectLookup;
import io.reprise.broker.engine.object.ObjectRows;
import io.reprise.broker.engine.store.ConfigurationWrites;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A VPN's configuration objects with a draft's changes applied. Used only by the committer thread. */
final class DraftObjects implements ObjectLookup {
    private final String vpn;
    private final ObjectDirectory directory;
    private final Map<ObjectName, Difference<ObjectView>> differences = new TreeMap<>();

    DraftObjects(String vpn, ObjectDirectory directory) {
        this.vpn = vpn;
        this.directory = directory;
    }

    @Override
    public @Nullable ObjectView find(ObjectName name) {
        Difference<ObjectView> difference = differences.get(name);
        return difference == null ? directory.find(name) : difference.after();
    }

    @Override
    public Collection<ObjectView> list(ObjectKind kind, String parent) {
        Map<ObjectName, ObjectView> result = new TreeMap<>();
        directory.list(kind, parent).forEach(object -> result.put(object.name(), object));
        differences.forEach((name, difference) -> {
            ObjectView after = difference.after();
            if (after == null) {
                result.remove(name);
            } else if (name.kind() == kind && name.parent().equals(parent)) {
                result.put(name, after);
            }
        });
        return result.values();
    }

    /**
     * @param after the new value; null to delete the object
     */
    void put(ObjectName name, @Nullable ObjectView after) {
        differences.merge(name, new Difference<>(directory.find(name), after), (old, changed) -> old.withAfter(after));
    }

    int rowCount() {
        return differences.size();
    }

    ConfigurationPlan plan() {
        List<Difference<ObjectView>> all = List.copyOf(differences.values());
        return new ConfigurationPlan(
                List.of(),
                writes -> all.forEach(difference -> write(writes, difference)),
                () -> directory.updateAtomically(() -> differences.forEach(this::applyToDirectory)));
    }

    private void write(ConfigurationWrites writes, Difference<ObjectView> difference) {
        ObjectView before = difference.before();
        ObjectView after = difference.after();
        if (after == null && before != null) {
            writes.delete(ObjectRows.toEntity(vpn, before));
        } else if (after != null && before == null) {
            writes.insert(ObjectRows.toEntity(vpn, after));
        } else if (after != null) {
            writes.update(ObjectRows.toEntity(vpn, after));
        }
    }

    private void applyToDirectory(ObjectName name, Difference<ObjectView> difference) {
        ObjectView after = difference.after();
        if (after == null) {
            directory.remove(name);
        } else {
            directory.put(after);
        }
    }
}
