package io.reprise.broker.engine.access;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.VpnConfig;
import io.reprise.broker.engine.object.ObjectDirectory;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import org.jspecify.annotations.Nullable;

/** Checks each of a client's actions against the VPN's access rules at that time. Thread-safe. */
public final class ClientAccess {
    /** Allows everything, also in a disabled VPN. */
    static final ClientAccess MANAGEMENT = new ClientAccess("", new ClientIdentity("", ClientIdentity.IN_SERVER, true));

    private final String vpn;
    private final ClientIdentity client;
    private volatile @Nullable CachedRules cachedRules;

    /** Computed rules, with the configuration objects that they came from and those objects' change counter. */
    private record CachedRules(ObjectDirectory objects, long generation, AccessRules rules) {}

    public ClientAccess(String vpn, ClientIdentity client) {
        this.vpn = vpn;
        this.client = client;
    }

    public ClientIdentity client() {
        return client;
    }

    private AccessRules rules(ObjectDirectory objects) {
        if (client.administrator()) {
            return AccessRules.UNRESTRICTED;
        }
        CachedRules cached = cachedRules;
        if (cached == null || cached.objects != objects || cached.generation != objects.generation()) {
            cached = objects.readConsistently(
                    () -> new CachedRules(objects, objects.generation(), AccessRules.of(objects, client)));
            cachedRules = cached;
        }
        return cached.rules;
    }

    /**
     * Captures the current configuration, so that the commit thread rechecks messages only if it has changed. Call this
     * before checking the individual messages.
     */
    public PublishRight publishRight(EndpointDirectory directory) {
        ObjectDirectory objects = directory.objects();
        long generation = objects.generation();
        VpnConfig config = directory.vpn();
        return new PublishRight() {
            @Override
            public String username() {
                return client.username();
            }

            @Override
            public @Nullable BrokerException recheck(EndpointDirectory currentDirectory, TopicName topic) {
                boolean unchanged = currentDirectory.objects() == objects
                        && objects.generation() == generation
                        && currentDirectory.vpn() == config;
                return unchanged ? null : ClientAccess.this.checkSend(currentDirectory, topic);
            }
        };
    }

    private @Nullable BrokerException checkSend(EndpointDirectory directory, TopicName topic) {
        try {
            requireSend(directory, topic);
            return null;
        } catch (BrokerException denied) {
            return denied;
        }
    }

    /**
     * @throws BrokerException {@code ACCESS_DENIED}, or {@code VPN_DOWN} if the VPN is disabled
     */
    public void requireConnect(EndpointDirectory directory) {
        requireConnectAndGetRules(directory);
    }

    private AccessRules requireConnectAndGetRules(EndpointDirectory directory) {
        if (this == MANAGEMENT) {
            return AccessRules.UNRESTRICTED;
        }
        if (!directory.vpn().settings().enabled()) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "VPN '" + vpn + "' is disabled: enabled=false");
        }
        int length = client.username().length();
        if (length > ClientIdentity.LONGEST_USERNAME) {
            throw denied(
                    "connecting", "user of " + length + " characters", "at most " + ClientIdentity.LONGEST_USERNAME);
        }
        AccessRules rules = rules(directory.objects());
        if (!rules.known() && directory.vpn().settings().closed()) {
            throw denied(
                    "connecting",
                    "the VPN is closed",
                    "a user with the role reprise-client@" + vpn + ", or with a client username in the same spelling");
        }
        if (!rules.enabled()) {
            throw denied("connecting", "client username enabled=false", "enabled=true");
        }
        if (!rules.mayConnect()) {
            throw denied("connecting", "from " + client.address(), "addresses permitted by the client's ACL profile");
        }
        return rules;
    }

    /**
     * Checks a send. Any client that may connect can send to a temporary queue or topic, so that replies work
     * regardless of the ACL profile.
     *
     * @throws BrokerException {@code ACCESS_DENIED}
     */
    public void requireSend(EndpointDirectory directory, TopicName topic) {
        if (topic.isTemporaryDestination()) {
            requireConnect(directory);
        } else {
            requirePublish(directory, topic);
        }
    }

    /** @throws BrokerException {@code ACCESS_DENIED} */
    public void requirePublish(EndpointDirectory directory, TopicName given) {
        TopicName topic = directory.withoutAlias(given);
        if (!requireConnectAndGetRules(directory).publish().allows(topic)) {
            throw denied(
                    "publishing",
                    "topic '" + topic.text() + "'",
                    "topics that the client's ACL profile permits for publishing");
        }
    }

    /**
     * Returns whether the client may read a message that is on an endpoint. A subscription can hold topics outside its filters: after a
     * divert, a copy or a change of the filters. ACL profiles do not cover the topics of queues, so an administrator who diverts a queue
     * to a topic opens its messages to that topic's subscribers.
     */
    public boolean mayRead(EndpointDirectory directory, EndpointConfig endpoint, String topic) {
        if (!endpoint.isSubscription() || topic.startsWith(TopicName.RESERVED_PREFIX)) {
            return true;
        }
        TopicRule rule = rules(directory.objects()).subscribe();
        return rule.allowsEverything() || rule.allows(TopicName.of(topic));
    }

    /** @throws BrokerException {@code ACCESS_DENIED} unless the client may subscribe to the topic */
    public void requireRead(EndpointDirectory directory, TopicName topic) {
        AccessRules rules = requireConnectAndGetRules(directory);
        if (topic.text().startsWith(TopicName.RESERVED_PREFIX)) {
            requireReservedTopicAccess(topic.text());
        } else if (!rules.subscribe().allows(topic)) {
            throw denied(
                    "reading",
                    "topic '" + topic.text() + "'",
                    "topics that the client's ACL profile permits for subscribing");
        }
    }

    /**
     * @throws BrokerException {@code ACCESS_DENIED} unless the client may subscribe to all matching topics
     */
    public void requireSubscribe(EndpointDirectory directory, TopicFilter filter) {
        AccessRules rules = requireConnectAndGetRules(directory);
        if (filter.text().startsWith(TopicName.RESERVED_PREFIX)) {
            requireReservedTopicAccess(filter.text());
        } else if (!rules.subscribe().allowsAll(filter)) {
            throw denied(
                    "subscribing",
                    "topic filter '" + filter.text() + "'",
                    "filters that match only topics permitted by the client's ACL profile");
        }
    }

    /** Reserved topics carry the messages sent to queues, so reading them would bypass endpoint permissions. */
    private void requireReservedTopicAccess(String text) {
        if (!client.administrator() && !TemporaryTopicNames.belongsTo(text, client.username())) {
            throw denied(
                    "subscribing",
                    "reserved topic '" + text + "'",
                    "the client's own temporary topics; only an administrator may read others under "
                            + TopicName.RESERVED_PREFIX);
        }
    }

    /** @throws BrokerException {@code ACCESS_DENIED} unless the client may consume from the queue or send to it */
    public void requireDeadLetterTarget(EndpointDirectory directory, EndpointConfig queue) {
        if (!hasOwnerRights(directory, queue) && !queue.settings().permission().includes(Permission.CONSUME)) {
            requirePublish(directory, TopicName.queueTopic(queue.name()));
        }
    }

    /**
     * @throws BrokerException {@code ACCESS_DENIED} unless the client has owner rights or this permission
     */
    public void requirePermission(EndpointDirectory directory, EndpointConfig endpoint, Permission required) {
        if (!hasOwnerRights(directory, endpoint)
                && !endpoint.settings().permission().includes(required)) {
            throw denied(
                    "using " + endpoint.label(),
                    "permission " + endpoint.settings().permission().sempName(),
                    "its owner, or permission " + required.sempName() + " or more");
        }
    }

    /**
     * @throws BrokerException {@code ACCESS_DENIED} unless the client has owner rights on the endpoint
     */
    public void requireOwner(EndpointDirectory directory, EndpointConfig endpoint) {
        if (!hasOwnerRights(directory, endpoint)) {
            throw denied(
                    "changing settings of " + endpoint.label(),
                    "owner '" + endpoint.settings().owner() + "'",
                    "its owner");
        }
    }

    /** @throws BrokerException {@code ACCESS_DENIED} unless the client is an administrator */
    public void requireAdministrator(String action) {
        if (!client.administrator()) {
            throw denied(action, "a client", "an administrator");
        }
    }

    private boolean hasOwnerRights(EndpointDirectory directory, EndpointConfig endpoint) {
        return requireConnectAndGetRules(directory).overridesPermissions()
                || endpoint.settings().owner().equals(client.username());
    }

    private BrokerException denied(String action, String actual, String allowed) {
        return BrokerException.refused(
                ErrorCode.ACCESS_DENIED,
                action + " as '" + client.username() + "' in VPN '" + vpn + "'",
                actual,
                allowed);
    }
}
