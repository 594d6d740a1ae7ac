package io.reprise.broker.engine.change;

import io.reprise.broker.engine.object.ObjectReferences;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.settings.FirstVersion;

/**
 * The operations on a VPN's configuration objects in a {@link ConfigurationDraft}. A rejected operation throws {@link
 * BrokerException} and leaves the draft unchanged. Used only by the committer thread.
 */
public record ObjectSteps(ConfigurationDraft draft) {

    private ObjectView require(ObjectName name) {
        ObjectView object = draft.objects().find(name);
        if (object == null) {
            throw draft.notFound(name.label());
        }
        return object;
    }

    private ObjectView requireAtVersion(ObjectName name, long expectedVersion) {
        ObjectView object = require(name);
        ConfigurationDraft.requireVersion(name.label(), object.version(), expectedVersion);
        return object;
    }

    /** Creates an object. The caller must have validated its name. */
    public ObjectView create(ObjectName name, AttributeValues values) {
        name.kind().parent().ifPresent(parent -> require(name.owner()));
        if (draft.objects().find(name) != null) {
            throw draft.alreadyExists(name.label());
        }
        return put(new ObjectView(name, values, FirstVersion.next(), draft.nowMillis()));
    }

    private ObjectView put(ObjectView object) {
        draft.deferCheck(
                () -> ObjectReferences.requireReferencesExist(draft.objects(), object.name(), object.values()));
        draft.objects().put(object.name(), object);
        return object;
    }

    /** Creates the built-in objects that this VPN does not have yet. */
    public void createBuiltInObjects() {
        ObjectReferences.builtInObjects(draft.nowMillis()).stream()
                .filter(object -> draft.objects().find(object.name()) == null)
                .forEach(this::put);
    }

    public ObjectView change(ObjectName name, AttributeValues values, long expectedVersion) {
        return put(requireAtVersion(name, expectedVersion).with(values));
    }

    /** Deletes an object and its children. */
    public void delete(ObjectName name, long expectedVersion) {
        requireAtVersion(name, expectedVersion);
        draft.deferCheck(() -> ObjectReferences.requireDeletable(draft.objects(), name));
        name.kind()
                .children()
                .forEach(kind -> draft.objects()
                        .list(kind, name.name())
                        .forEach(child -> draft.objects().put(child.name(), null)));
        draft.objects().put(name, null);
    }
}
