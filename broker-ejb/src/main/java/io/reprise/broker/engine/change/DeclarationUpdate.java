package io.reprise.broker.engine.change;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.declaration.Declarations;
import io.reprise.broker.model.spi.declaration.DeclaredEndpoint;
import io.reprise.broker.model.spi.declaration.Deviation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Applies one server's declarations to a VPN; see {@code AdministrationSpi.declare}. Blocks. Any thread but the committer may run it. */
public record DeclarationUpdate(VpnCore core, Declarations declarations) {
    private static final System.Logger LOG = SafeLogger.of(DeclarationUpdate.class);

    public void run(Set<String> required) {
        List<Consumer<DeclarationSteps>> steps = new ArrayList<>();
        required.stream()
                .filter(name -> declarations.queues().containsKey(name))
                .filter(name -> core.directory().byName(EndpointKind.QUEUE, name) == null)
                .forEach(name -> steps.add(each -> each.createQueue(name)));
        declarations.diverts().keySet().stream()
                .map(name -> ObjectName.of(ObjectKind.DIVERT, name))
                .filter(divert -> core.directory().objects().find(divert) == null)
                .forEach(divert -> steps.add(each -> each.createDivert(divert)));
        boolean isNew = !core.directory().hasApplied(declarations);
        if (isNew) {
            if (!core.directory().objects().of(ObjectKind.DIVERT).isEmpty()) {
                steps.add(DeclarationSteps::updateDiverts);
            }
            forEachEndpoint((endpoint, declared) -> {
                if (endpoint.sources().declared()) {
                    steps.add(each -> each.update(endpoint.kind(), endpoint.name(), declared));
                }
            });
        }
        commit(steps);
        if (isNew) {
            core.directory().put(declarations);
        }
    }

    /** Commits the steps together. If that is refused, each is tried alone, so that one endpoint does not hold up the others. */
    private void commit(List<Consumer<DeclarationSteps>> steps) {
        if (steps.isEmpty()) {
            return;
        }
        try {
            ConfigurationDraft.commit(
                    core, draft -> steps.forEach(step -> step.accept(new DeclarationSteps(draft, declarations))));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.INVALID_PARAMETER && e.code() != ErrorCode.NOT_ALLOWED) {
                throw e;
            }
            if (steps.size() == 1) {
                LOG.log(System.Logger.Level.WARNING, "Cannot apply a declaration: {0}", e.getMessage());
            } else {
                steps.forEach(step -> commit(List.of(step)));
            }
        }
    }

    private void forEachEndpoint(BiConsumer<EndpointConfig, DeclaredEndpoint> action) {
        for (EndpointConfig endpoint : core.directory().all()) {
            DeclaredEndpoint declared = declarations.of(endpoint.kind(), endpoint.name(), endpoint.subscriptions());
            if (declared != null) {
                action.accept(endpoint, declared);
            }
        }
    }

    public List<Deviation> deviations() {
        List<Deviation> found = new ArrayList<>();
        forEachEndpoint((endpoint, declared) -> {
            if (endpoint.settings().equals(declared.settings())) {
                return;
            }
            Map<String, Object> actual = endpoint.settings().values().toMap();
            Map<String, Object> wanted = declared.settings().values().toMap();
            declared.sources().forEach((attribute, source) -> {
                Object value = wanted.get(attribute);
                if (!endpoint.sources().isOverride(attribute) && !Objects.equals(value, actual.get(attribute))) {
                    found.add(
                            new Deviation(endpoint.kind(), endpoint.name(), attribute, String.valueOf(value), source));
                }
            });
        });
        return found;
    }
}
