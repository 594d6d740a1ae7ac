package io.reprise.broker.engine.change;

import io.reprise.broker.engine.object.ObjectReferences;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.selector.SelectorParser;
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

    ObjectView put(ObjectView given) {
        ObjectView object = given.name().kind() == ObjectKind.DIVERT ? checkAndDate(given) : given;
        draft.deferCheck(
                () -> ObjectReferences.requireReferencesExist(draft.objects(), object.name(), object.values()));
        draft.objects().put(object.name(), object);
        return object;
    }

    /**
     * A client's replay applies a divert only to the messages since its creation. A changed divert therefore counts as new, and as later
     * than every logged message, even one of the same millisecond.
     */
    private ObjectView checkAndDate(ObjectView divert) {
        DivertAttributes.check(divert.name().label(), divert.values());
        SelectorParser.requireStorableLength(divert.values().get(DivertAttributes.SELECTOR));
        ObjectView before = draft.objects().find(divert.name());
        boolean declared = divert.values().get(DivertAttributes.DECLARED);
        long createdMillis = before != null
                        && before.values()
                                .with(DivertAttributes.DECLARED, declared)
                                .equals(divert.values())
                ? before.createdMillis()
                : Math.max(draft.nowMillis(), draft.state().entries().logged().newestTimeMillis() + 1);
        return new ObjectView(divert.name(), divert.values(), divert.version(), createdMillis);
    }

    /** Creates the built-in objects that this VPN does not have yet. */
    public void createBuiltInObjects() {
        ObjectReferences.builtInObjects(draft.nowMillis()).stream()
                .filter(object -> draft.objects().find(object.name()) == null)
                .forEach(this::put);
    }

    public ObjectView change(ObjectName name, AttributeValues values, long expectedVersion) {
        ObjectView before = requireAtVersion(name, expectedVersion);
        // An administrator's change of a declared divert must outlast the next declaration.
        boolean overrides = name.kind() == ObjectKind.DIVERT
                && before.values().get(DivertAttributes.DECLARED)
                && !values.equals(before.values());
        return put(before.with(overrides ? values.with(DivertAttributes.DECLARED, false) : values));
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
