package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.EndpointSteps;
import io.reprise.broker.engine.change.StagingSteps;
import io.reprise.broker.engine.change.VpnSteps;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.VpnConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.redelivery.ExportedMessages;
import io.reprise.broker.engine.redelivery.RemoteConsumers;
import io.reprise.broker.engine.redelivery.StagingRelease;
import io.reprise.broker.engine.state.Holdings;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.Idempotent;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.ImportedMessage;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import java.util.Objects;

/** Imports, exports and holds for a move between brokers. Stateless and thread-safe. */
record EngineTransfers(CallScope scope) implements Transfers {

    @Override
    public List<EndpointBacklog> backlogs() {
        VpnCore core = scope.core();
        core.requireDatabase();
        if (!core.directory().vpn().settings().enabled()) {
            scope.epoch().accessRevoker().runOnce();
        }
        return core.callOnCommitter(state -> core.directory().all().stream()
                .filter(endpoint -> !endpoint.isTemporary() && !endpoint.isStagingQueue())
                .map(endpoint -> backlog(core, endpoint, core.holdings(endpoint, state)))
                .toList());
    }

    private static EndpointBacklog backlog(VpnCore core, EndpointConfig endpoint, Holdings holdings) {
        long movable = holdings.live() + holdings.staged();
        return new EndpointBacklog(
                endpoint.view(),
                movable,
                holdings.total() - movable,
                core.directory().stagingQueues().of(endpoint) != null,
                endpoint.subscriber());
    }

    @Override
    public void adoptSubscription(String name, TopicFilter topic, String selector) {
        EndpointSettings settings = AdoptedSubscriptions.settings(selector);
        EndpointSteps.requireValid(settings.kind(), name, settings);
        Idempotent.create(() -> ConfigurationDraft.commit(
                scope.core(),
                draft -> new EndpointSteps(draft).create(settings.kind(), name, settings, List.of(topic))));
    }

    @Override
    public void noteSubscriber(String name, TopicFilter topic, String selector, SubscriberText text) {
        VpnCore core = scope.core();
        EndpointConfig subscription = core.endpoint(EndpointKind.TOPIC_ENDPOINT, name);
        SubscriberText kept = text.isStorable() ? text : null;
        if (subscription.subscribesTo(List.of(topic), selector) && !Objects.equals(kept, subscription.subscriber())) {
            ConfigurationDraft.commit(core, draft -> new EndpointSteps(draft).noteSubscriber(subscription, kept));
        }
    }

    @Override
    public void add(EndpointKey endpoint, List<ImportedMessage> messages, CommitTicket ticket) {
        scope.core().requireDatabase();
        WorkUnit unit = new WorkUnit();
        messages.forEach(imported -> unit.publish(imported.message()));
        new EngineVpn(scope, ClientCounters.ANONYMOUS)
                .encodeAndSubmit(unit, (publishing, work) -> publishing.importAll(endpoint, messages, work, ticket))
                .await()
                .orThrow();
    }

    @Override
    public void requireNoRemoteConsumer() {
        scope.epoch().state(RemoteConsumers.class).requireNone();
    }

    @Override
    public void disable() {
        VpnConfig vpn = scope.directory().vpn();
        VpnSettings disabled =
                vpn.settings().with(VpnAttributes.ENABLED, false).with(VpnAttributes.EXPIRE_WHILE_DISABLED, false);
        scope.epoch().state(RemoteConsumers.class).runWithoutAny(() -> {
            if (!disabled.equals(vpn.settings())) {
                ConfigurationDraft.commit(
                        scope.core(),
                        draft -> new VpnSteps(draft).change(disabled, vpn.view().version()));
            }
        });
    }

    @Override
    public int reserve(EndpointKey endpoint, List<Long> msgIds) {
        return exported().reserve(scope.core().endpoint(endpoint.kind(), endpoint.name()), msgIds);
    }

    @Override
    public void cancelReservation() {
        exported().cancel();
    }

    private ExportedMessages exported() {
        return scope.epoch().state(ExportedMessages.class);
    }

    @Override
    public void remove(EndpointKey endpoint, long origin, List<Long> msgIds) {
        VpnCore core = scope.core();
        EndpointConfig config = core.directory().byName(endpoint.kind(), endpoint.name());
        try {
            if (config != null && origin == scope.epoch().originBits()) {
                exported().remove(config, msgIds);
            }
        } catch (StoreUnavailableException e) {
            throw e.readFailure("messages of " + endpoint);
        }
    }

    @Override
    public void hold(EndpointKey endpoint) {
        Idempotent.create(
                () -> ConfigurationDraft.commit(scope.core(), draft -> new StagingSteps(draft).create(endpoint)));
    }

    @Override
    public boolean release(EndpointKey endpoint) {
        VpnCore core = scope.core();
        EndpointConfig target = core.endpoint(endpoint.kind(), endpoint.name());
        EndpointConfig staging = core.directory().stagingQueues().of(target);
        if (staging == null) {
            return true;
        }
        try {
            int moved = core.offer(new StagingRelease(core, staging, target))
                    .await()
                    .orThrow()
                    .messages();
            return deleteIfEmpty(core, staging) || moved > 0;
        } catch (StoreUnavailableException e) {
            throw e.readFailure("held messages of " + endpoint);
        }
    }

    /** A releasing queue that is empty, and that no prepared transaction will fill, stays empty for this ownership epoch. */
    private static boolean deleteIfEmpty(VpnCore core, EndpointConfig staging) {
        if (core.callOnCommitter(state -> core.holdings(staging, state)).total() > 0) {
            return false;
        }
        ConfigurationDraft.commit(
                core, draft -> new EndpointSteps(draft).delete(staging.kind(), staging.name(), staging.version()));
        return true;
    }
}
