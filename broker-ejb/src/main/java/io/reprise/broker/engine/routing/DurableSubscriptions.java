package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.DurableSubscription.Sharing;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.Idempotent;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;

/**
 * Manages the topic endpoints of durable subscriptions [JMS 3.1 §8.3.3]. An endpoint is created by the first subscribe,
 * recreated when the topic or selector changes, and deleted by unsubscribing. An endpoint that an administrator created
 * under the same name is used as well. Thread-safe.
 */
record DurableSubscriptions(EndpointAdministration endpoints, CallScope scope) {
    private static final Logger LOG = SafeLogger.of(DurableSubscriptions.class);

    /** Creates the subscription, or recreates it if its topic or selector differs. Fails if that would affect another consumer. */
    void subscribe(DurableSubscription request) {
        SelectorParser.requireStorableLength(request.selector());
        EndpointView view = findOrCreate(request);
        if (AdoptedSubscriptions.isUnclaimed(view)) {
            AdoptedSubscriptions.claim(scope, view, request, isPrivate() ? Permission.NO_ACCESS : Permission.CONSUME);
            view = findOrCreate(request);
        }
        if (request.sharing() != Sharing.ANY) {
            requireSharing(view, request.sharing() == Sharing.SHARED);
        }
        reconcile(view, request);
    }

    private EndpointView findOrCreate(DurableSubscription request) {
        Optional<EndpointView> view = find(request.endpointName());
        while (view.isEmpty()) {
            Idempotent.create(() -> create(request));
            view = find(request.endpointName());
        }
        return view.get();
    }

    /** Deletes a subscription, which must have no consumers. */
    void unsubscribe(String endpointName) {
        if (find(endpointName).isEmpty()) {
            throw BrokerException.refused(
                    ErrorCode.NOT_FOUND, "subscription '" + endpointName + "'", "does not exist", "one that exists");
        }
        requireUnused(endpointName);
        endpoints.deleteEndpoint(EndpointKind.TOPIC_ENDPOINT, endpointName);
    }

    private Optional<EndpointView> find(String endpointName) {
        return endpoints.endpoint(EndpointKind.TOPIC_ENDPOINT, endpointName);
    }

    private static void requireSharing(EndpointView view, boolean shared) {
        boolean isShared = view.settings().accessType() == AccessType.NON_EXCLUSIVE;
        if (isShared != shared) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "subscription '" + view.name() + "'",
                    "asked for " + sharingName(shared),
                    sharingName(isShared) + ", its current setting");
        }
    }

    private void reconcile(EndpointView view, DurableSubscription request) {
        if (view.subscriptions().isEmpty()) {
            Idempotent.create(
                    () -> endpoints.addSubscription(EndpointKind.TOPIC_ENDPOINT, view.name(), request.topic()));
            reconcile(findOrCreate(request), request);
        } else if (!view.subscriptions().equals(List.of(request.topic()))) {
            recreate(view, request);
        } else if (!view.settings().selector().equals(request.selector())) {
            requireUnused(view.name());
            requireNoRecovery(view);
            changeSelector(view, request.selector());
            logRecreated(view, "selector");
        }
    }

    /** Every check comes before the deletion, so that a rejected request keeps the messages. */
    private void recreate(EndpointView view, DurableSubscription request) {
        requireUnused(view.name());
        endpoints.requireSubscribe(request.topic());
        if (!request.selector().isBlank()) {
            SelectorParser.parse(request.selector());
        }
        rejectLossByModeChange(view, request.topic());
        endpoints.deleteEndpoint(EndpointKind.TOPIC_ENDPOINT, view.name());
        create(request);
        logRecreated(view, "topic");
    }

    /** Refuses to drop messages if the topic differs only by Artemis's prefix, which a change of {@code reprise.mode} adds or removes. */
    private void rejectLossByModeChange(EndpointView view, TopicFilter topic) {
        if (withoutPrefix(view.subscriptions().get(0)).equals(withoutPrefix(topic)) && hasMessages(view)) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "Subscription '" + view.name() + "' still has messages of topic " + view.subscriptions()
                            + ". Consume them in the previous reprise.mode, or delete them");
        }
    }

    private boolean hasMessages(EndpointView view) {
        VpnCore core = scope.core();
        EndpointConfig endpoint = core.endpoint(view.kind(), view.name());
        return core.callOnCommitter(state -> core.holdings(endpoint, state)).total() > 0;
    }

    private static String withoutPrefix(TopicFilter topic) {
        return topic.pattern().replaceFirst("^jms\\.topic\\.", "");
    }

    private static void logRecreated(EndpointView view, String changed) {
        LOG.log(
                Level.WARNING,
                "The {0} of durable subscription ''{1}'' changed; it was recreated without its messages",
                changed,
                view.name());
    }

    /**
     * Changes the selector and purges the endpoint, which is equivalent to recreating it. An invalid selector fails
     * before the purge.
     */
    private void changeSelector(EndpointView view, String selector) {
        EndpointSettings newSettings = view.settings().with(EndpointAttributes.SELECTOR, selector);
        endpoints.changeEndpoint(EndpointKind.TOPIC_ENDPOINT, view.name(), newSettings, view.version());
        cancelReplay(view);
        endpoints.purge(EndpointKind.TOPIC_ENDPOINT, view.name());
    }

    /** A recovery's replay cannot be cancelled, so the change would stop halfway. */
    private void requireNoRecovery(EndpointView view) {
        VpnCore core = scope.core();
        EndpointRedo.of(core.dispatchOf(core.endpoint(EndpointKind.TOPIC_ENDPOINT, view.name())))
                .gate()
                .ifPresent(recovery -> {
                    throw new BrokerException(
                            ErrorCode.NOT_ALLOWED,
                            "Cannot change the selector of subscription '" + view.name() + "' during "
                                    + recovery.label());
                });
    }

    /** A replay would go on with the old selector, and hides messages from the purge. */
    private void cancelReplay(EndpointView view) {
        try {
            scope.host()
                    .instance(Replay.class)
                    .cancel(Caller.management(scope.caller().vpnName()), EndpointKind.TOPIC_ENDPOINT, view.name());
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.REPLAY_NOT_RUNNING) {
                throw e;
            }
        }
    }

    private void create(DurableSubscription request) {
        EndpointSettings defaults = request.standard()
                ? EndpointSettings.standard(EndpointKind.TOPIC_ENDPOINT)
                : EndpointSettings.clientCreated(EndpointKind.TOPIC_ENDPOINT);
        EndpointSettings settings = (request.sharing() == Sharing.SHARED ? defaults.shared() : defaults)
                .with(EndpointAttributes.SELECTOR, request.selector());
        endpoints.createEndpoint(
                EndpointKind.TOPIC_ENDPOINT,
                request.endpointName(),
                isPrivate() ? settings.with(EndpointAttributes.PERMISSION, Permission.NO_ACCESS) : settings,
                List.of(request.topic()));
    }

    /** A user's subscription is private. Those of the server's own applications are as open as its declared queues. */
    private boolean isPrivate() {
        ClientIdentity client = scope.caller().client();
        return client != null && !client.username().equals(ClientIdentity.DEFAULT_USERNAME);
    }

    private void requireUnused(String endpointName) {
        int consumers = ReadStart.withoutWaiting(
                        () -> endpoints.endpointStatistics(EndpointKind.TOPIC_ENDPOINT, endpointName))
                .bindCount();
        if (consumers > 0) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED, "subscription '" + endpointName + "'", consumers + " consumers", "none");
        }
    }

    private static String sharingName(boolean shared) {
        return shared ? "shared" : "unshared";
    }
}
