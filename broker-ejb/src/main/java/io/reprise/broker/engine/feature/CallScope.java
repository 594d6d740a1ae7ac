package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.access.ClientAccess;
import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import java.util.Collection;
import java.util.function.Predicate;

/** A caller with its VPN and access rules. Every check uses the current rules, also after the VPN has been reopened. Thread-safe. */
public record CallScope(FeatureHost host, Caller caller, LocalVpn vpn, ClientAccess access) {
    public VpnEpoch epoch() {
        return vpn.epoch();
    }

    public VpnCore core() {
        return epoch().core();
    }

    public EndpointDirectory directory() {
        return core().directory();
    }

    /** Returns the caller's username, which is empty for management calls. */
    public String username() {
        return access.client().username();
    }

    /** Returns the statistics of one of the caller's connections. */
    public ClientCounters statistics(String clientName) {
        return vpn.clients().client(clientName, username());
    }

    /**
     * Returns an endpoint on which the caller has the permission; throws {@code NOT_FOUND} or {@code ACCESS_DENIED}. A topic endpoint
     * or a session's queue is a subscription, so it also needs the right to subscribe to its topics.
     */
    public EndpointConfig require(EndpointKind kind, String name, Permission required) {
        EndpointConfig endpoint = requirePermissionOnly(kind, name, required);
        if (endpoint.isSubscription()) {
            requireSubscribe(endpoint.subscriptions());
        }
        return endpoint;
    }

    /** Checks only the permission, so that a client can still remove a subscription whose topics it may no longer read. */
    public EndpointConfig requirePermissionOnly(EndpointKind kind, String name, Permission required) {
        VpnCore core = core();
        EndpointConfig endpoint = core.endpoint(kind, name);
        access.requirePermission(core.directory(), endpoint, required);
        return endpoint;
    }

    /** Tests the topics of an endpoint's messages; see {@link ClientAccess#mayRead}. */
    public Predicate<String> readableTopics(EndpointConfig endpoint) {
        EndpointDirectory directory = directory();
        return topic -> access.mayRead(directory, endpoint, topic);
    }

    public void requireSubscribe(Collection<TopicFilter> filters) {
        filters.stream()
                .filter(filter -> !filter.isException())
                .forEach(filter -> access.requireSubscribe(directory(), filter));
    }

    /** Registers a flow or subscription to be revoked as soon as the check fails, and throws if it fails already. */
    public void watch(Revocable revocable, Runnable check) {
        try {
            if (caller.client() != null) {
                epoch().accessRevoker().watch(revocable, check);
                check.run();
            }
        } catch (RuntimeException lost) {
            revocable.revoke(String.valueOf(lost.getMessage()));
            throw lost;
        }
    }
}
