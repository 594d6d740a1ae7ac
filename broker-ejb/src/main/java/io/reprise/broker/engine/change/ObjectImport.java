package io.reprise.broker.engine.change;

import io.reprise.broker.engine.change.ImportPlanBuilder.ChangeTarget;
import io.reprise.broker.engine.object.ObjectReferences;
import io.reprise.broker.model.access.ClientUsernameAttributes;
import io.reprise.broker.model.definition.AttributeChange;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ObjectDefinition;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.settings.AttributeValues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Imports a VPN's named configuration objects of all kinds. Built-in objects and revocations are never deleted. */
final class ObjectImport {
    private static final String NOT_SHOWN = "(not shown)";

    private final ConfigurationDraft draft;
    private final VpnDefinition imported;
    private final ImportOptions options;
    private final ImportPlanBuilder planBuilder;
    private final ObjectSteps steps;

    ObjectImport(
            ConfigurationDraft draft, VpnDefinition imported, ImportOptions options, ImportPlanBuilder planBuilder) {
        this.draft = draft;
        this.imported = imported;
        this.options = options;
        this.planBuilder = planBuilder;
        this.steps = new ObjectSteps(draft);
    }

    /** Relies on the objects being sorted by {@link ObjectName}, which puts parents before their children. */
    void run() {
        imported.objects().forEach(this::importObject);
        if (options.prune()) {
            Set<ObjectName> names = new HashSet<>();
            imported.objects().forEach(object -> names.add(object.name()));
            objectsToPrune(names).forEach(this::prune);
        }
    }

    private List<ObjectView> objectsToPrune(Set<ObjectName> names) {
        List<ObjectView> toPrune = new ArrayList<>();
        for (ObjectKind kind : ObjectKind.values()) {
            for (ObjectView object : draft.directory().objects().of(kind)) {
                if (!names.contains(object.name()) && !ObjectReferences.isBuiltIn(object.name())) {
                    toPrune.add(object);
                }
            }
        }
        return toPrune;
    }

    private static ChangeTarget changeTarget(ObjectName name) {
        return new ChangeTarget(name.kind().collection(), name.parent(), name.name(), name.label());
    }

    private void prune(ObjectView object) {
        if (object.name().kind() == ObjectKind.CLIENT_USERNAME
                && !object.values().get(ClientUsernameAttributes.ENABLED)) {
            keepRevocation(object);
        } else {
            delete(object.name());
        }
    }

    /**
     * Without a client username, a revoked user would get in again through a role or an open VPN. It loses its other settings, because its ACL
     * profile may be pruned too.
     */
    private void keepRevocation(ObjectView username) {
        AttributeValues bare = username.values().declaration().defaults().with(ClientUsernameAttributes.ENABLED, false);
        List<AttributeChange> reset = differences(username.values(), bare);
        planBuilder.addChange(
                changeTarget(username.name()), reset.isEmpty() ? PlannedAction.KEEP : PlannedAction.CHANGE, reset, 0);
        if (!reset.isEmpty()) {
            planBuilder.tryStep(() -> steps.change(username.name(), bare, -1));
        }
    }

    /** The object may already have been deleted with its parent. */
    private void delete(ObjectName name) {
        planBuilder.addChange(changeTarget(name), PlannedAction.DELETE);
        if (draft.objects().find(name) != null) {
            planBuilder.tryStep(() -> steps.delete(name, -1));
        }
    }

    private void importObject(ObjectDefinition object) {
        ObjectName name = object.name();
        ObjectView existing = draft.objects().find(name);
        if (existing == null) {
            planBuilder.addChange(changeTarget(name), PlannedAction.CREATE);
            planBuilder.tryStep(() -> steps.create(name, object.values()));
            return;
        }
        AttributeValues target = withExistingSecrets(object.values(), existing.values());
        planBuilder.reconcile(
                changeTarget(name),
                hasInitialSettings(existing),
                differences(existing.values(), target),
                () -> steps.change(name, target, -1));
    }

    /** Keeps the secrets that the document omits, because exports never contain them. */
    private static AttributeValues withExistingSecrets(AttributeValues imported, AttributeValues existing) {
        Map<String, Object> merged = imported.toStoredMap();
        Map<String, Object> stored = existing.toStoredMap();
        merged.replaceAll((name, value) -> isSecret(existing, name) && value.equals("") ? stored.get(name) : value);
        return existing.with(merged);
    }

    private static boolean isSecret(AttributeValues values, String name) {
        return !values.toMap().containsKey(name);
    }

    private static List<AttributeChange> differences(AttributeValues existing, AttributeValues target) {
        List<AttributeChange> differences = ImportPlanBuilder.differences(existing, target);
        Map<String, Object> before = existing.toStoredMap();
        target.toStoredMap().forEach((name, value) -> {
            if (isSecret(target, name) && !value.equals(before.get(name))) {
                differences.add(new AttributeChange(name, NOT_SHOWN, NOT_SHOWN));
            }
        });
        return differences;
    }

    private boolean hasInitialSettings(ObjectView object) {
        return ObjectReferences.builtInObjects(draft.nowMillis()).stream()
                .anyMatch(builtIn ->
                        builtIn.name().equals(object.name()) && builtIn.values().equals(object.values()));
    }
}
