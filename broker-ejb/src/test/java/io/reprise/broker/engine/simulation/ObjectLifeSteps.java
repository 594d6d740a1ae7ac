package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.DefinitionsDocument;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Steps of an audited trace that delete an object if it exists, and create it otherwise. */
final class ObjectLifeSteps {
    private ObjectLifeSteps() {}

    static Step draw(RandomChoices choices) {
        return choices.<Step>pick(
                new ToggleEndpoint(choices.anyEndpoint()),
                new ToggleTopic(choices.endpoint(), choices.pick("t/0", "t/1", "t/>")),
                new ToggleObject(choices.pick(ObjectKind.values())),
                choices.pick(new ToggleReplayLog(), new ToggleLogFilter(choices.pick("t/>", "!t/1"))));
    }

    static Definitions export(World world) {
        return world.deployment.owner().definitions().export(List.of(Broker.DEFAULT_VPN));
    }

    /** Deletes by an import that prunes the endpoint, because that has a dry run. */
    record ToggleEndpoint(String name) implements Step {
        @Override
        public void apply(World world) {
            world.awaitEngine();
            world.audit
                    .endpoint(name)
                    .ifPresentOrElse(
                            endpoint -> prune(world, endpoint),
                            () -> world.createEndpoint(
                                    new Target.OfEndpoint(name).kind(),
                                    name,
                                    Map.of("deadMsgQueue", ""),
                                    List.of(TopicFilter.of("t/>"))));
        }

        private void prune(World world, AuditedEndpoint endpoint) {
            endpoint.deletableMessages = importWithout(world, true).changes().stream()
                    .mapToLong(PlannedChange::messages)
                    .sum();
            world.audit
                    .stagingQueue(endpoint.config)
                    .ifPresent(holding ->
                            holding.deletableMessages = endpoint.deletableMessages - endpoint.countMessages());
            ImportPlan plan = importWithout(world, false);
            if (!plan.applied()) {
                throw new BrokerException(
                        plan.problems().get(0).code(), plan.problems().toString());
            }
            world.ledger.endpoints().removeIf(deleted -> deleted.name.equals(name));
        }

        private ImportPlan importWithout(World world, boolean dryRun) {
            VpnDefinition vpn = export(world).vpns().get(0);
            VpnDefinition rest = new VpnDefinition(
                    vpn.name(),
                    vpn.settings(),
                    vpn.endpoints().stream()
                            .filter(other -> !other.name().equals(name))
                            .toList(),
                    vpn.replayLogs(),
                    vpn.objects());
            return world.deployment
                    .owner()
                    .definitions()
                    .importDocument(
                            new DefinitionsDocument(new Definitions(List.of(rest)), List.of()),
                            new ImportOptions(dryRun, true, true, OnConflict.FAIL, Optional.empty()));
        }
    }

    record ToggleTopic(String name, String filter) implements Step {
        @Override
        public void apply(World world) {
            world.ledger
                    .endpoint(name)
                    .ifPresent(endpoint -> Refusals.OF_CHANGES.attempt(
                            () -> EndpointSteps.toggle(world, endpoint, TopicFilter.of(filter))));
        }
    }

    record ToggleObject(ObjectKind kind) implements Step {
        @Override
        public void apply(World world) {
            ObjectName name = Target.OfObject.of(kind).name();
            VpnObjects objects = world.administration().objects();
            if (kind == ObjectKind.DIVERT) {
                new DivertLedger.Toggle(name.name(), "t/0", "t/1", "", true).apply(world);
            } else if (objects.find(name).isPresent()) {
                Refusals.OF_CHANGES.attempt(() -> objects.delete(name, -1));
            } else {
                Refusals.OF_CHANGES.attempt(
                        () -> objects.create(name, kind.attributes().defaults()));
            }
        }
    }

    record ToggleReplayLog() implements Step {
        @Override
        public void apply(World world) {
            if (world.monitor().replayLogView().isPresent()) {
                world.administration().deleteReplayLog(World.REPLAY_LOG, -1);
            } else {
                ReplaySteps.createLog(world.administration());
            }
        }
    }

    record ToggleLogFilter(String filter) implements Step {
        @Override
        public void apply(World world) {
            AdministrationSpi vpn = world.administration();
            if (!Refusals.OF_CHANGES.attempt(
                    () -> vpn.removeReplayLogFilter(World.REPLAY_LOG, TopicFilter.of(filter)))) {
                Refusals.OF_CHANGES.attempt(() -> vpn.addReplayLogFilter(World.REPLAY_LOG, TopicFilter.of(filter)));
            }
        }
    }
}
