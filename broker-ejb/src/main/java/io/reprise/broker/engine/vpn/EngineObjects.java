package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.ObjectSteps;
import io.reprise.broker.engine.object.ObjectDirectory;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.settings.AttributeValues;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Manages a VPN's objects, such as ACL profiles. An instance stays valid when the VPN is reopened. Thread-safe. */
record EngineObjects(VpnSupervisor supervisor) implements VpnObjects {

    private ObjectDirectory directory() {
        return supervisor.epoch().core().directory().objects();
    }

    private ObjectView commit(Function<ObjectSteps, ObjectView> step) {
        return ConfigurationDraft.commitAndGet(supervisor.epoch().core(), draft -> step.apply(new ObjectSteps(draft)));
    }

    @Override
    public Optional<ObjectView> find(ObjectName name) {
        return Optional.ofNullable(directory().find(name));
    }

    @Override
    public List<ObjectView> page(ObjectKind kind, String parent, String afterName, int limit) {
        return directory().page(kind, parent, afterName, limit);
    }

    @Override
    public int count(ObjectKind kind, String parent) {
        return directory().list(kind, parent).size();
    }

    @Override
    public ObjectView create(ObjectName name, AttributeValues values) {
        name.kind().checkName(name.name());
        return commit(steps -> steps.create(name, values));
    }

    @Override
    public ObjectView change(ObjectName name, AttributeValues values, long expectedVersion) {
        return commit(steps -> steps.change(name, values, expectedVersion));
    }

    @Override
    public void delete(ObjectName name, long expectedVersion) {
        ConfigurationDraft.commit(
                supervisor.epoch().core(), draft -> new ObjectSteps(draft).delete(name, expectedVersion));
    }
}
