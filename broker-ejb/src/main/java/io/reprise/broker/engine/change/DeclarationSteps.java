package io.reprise.broker.engine.change;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.SettingSources;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.declaration.Declarations;
import io.reprise.broker.model.spi.declaration.DeclaredEndpoint;
import java.util.List;
import java.util.Map;

/** The changes in a {@link ConfigurationDraft} that make a VPN follow its declarations. Used only by the committer thread. */
record DeclarationSteps(ConfigurationDraft draft, Declarations declarations) {

    /** Returns the settings with each value that the configuration gives or gave before taken from the declaration, unless it is overridden. */
    static EndpointSettings follow(EndpointSettings current, SettingSources sources, DeclaredEndpoint declared) {
        Map<String, Object> values = declared.settings().values().toMap();
        values.keySet()
                .removeIf(attribute -> sources.isOverride(attribute)
                        || !(declared.sources().containsKey(attribute)
                                || sources.byAttribute().containsKey(attribute)));
        return current.with(values);
    }

    /** Creates a declared queue and the queues that take its dead and expired messages, unless they exist. */
    void createQueue(String name) {
        DeclaredEndpoint declared = declarations.queues().get(name);
        if (declared != null && draft.endpoint(EndpointKind.QUEUE, name) == null) {
            SettingSources sources = SettingSources.NONE.following(declared.sources());
            new EndpointSteps(draft)
                    .create(
                            EndpointKind.QUEUE,
                            name,
                            withVpnDefaults(name, declared).settings(),
                            List.of(),
                            sources);
            createTargets(declared.settings());
        }
    }

    /** The VPN's defaults apply to the attributes that the server's configuration does not give. */
    private DeclaredEndpoint withVpnDefaults(String name, DeclaredEndpoint declared) {
        Map<String, Object> defaults = draft.retryDefaults().endpointAttributes(name);
        defaults.keySet().removeAll(declared.sources().keySet());
        return new DeclaredEndpoint(declared.settings().with(defaults), declared.sources());
    }

    void createTargets(EndpointSettings settings) {
        settings.deadMsgQueue().map(EndpointName::text).ifPresent(this::createQueue);
        settings.expiryMsgQueue().map(EndpointName::text).ifPresent(this::createQueue);
    }

    /** Updates an endpoint if it still exists and was created from a declaration. */
    void update(EndpointKind kind, String name, DeclaredEndpoint declared) {
        EndpointConfig before = draft.endpoint(kind, name);
        if (before == null || !before.sources().declared()) {
            return;
        }
        EndpointSettings settings = follow(before.settings(), before.sources(), withVpnDefaults(name, declared));
        SettingSources sources = before.sources().following(declared.sources());
        if (!settings.equals(before.settings()) || !sources.equals(before.sources())) {
            EndpointSteps.requireValid(kind, name, settings);
            new EndpointSteps(draft).change(before, settings, sources);
            createTargets(settings);
        }
    }

    /** Creates a declared divert, unless it exists. */
    void createDivert(ObjectName divert) {
        AttributeValues values = declarations.diverts().get(divert.name());
        if (values != null && draft.objects().find(divert) == null) {
            new ObjectSteps(draft).create(divert, values);
        }
    }

    /** Changes and deletes the declared diverts. An administrator's divert of the same name stays. */
    void updateDiverts() {
        ObjectSteps steps = new ObjectSteps(draft);
        for (ObjectView existing : draft.directory().objects().of(ObjectKind.DIVERT)) {
            AttributeValues wanted = declarations.diverts().get(existing.name().name());
            if (!existing.values().get(DivertAttributes.DECLARED)) {
                continue;
            }
            if (wanted == null) {
                steps.delete(existing.name(), -1);
            } else if (!wanted.equals(existing.values())) {
                steps.put(existing.with(wanted));
            }
        }
    }
}
