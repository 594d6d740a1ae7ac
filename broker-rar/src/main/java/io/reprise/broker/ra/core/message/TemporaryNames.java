package io.reprise.broker.ra.core.message;

import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.wire.WireClient;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The names that clients on this server gave to their temporary destinations, which the engine names differently. A name is valid only
 * for its user, so nobody can capture another user's messages with it. Other users see the engine's name. There is one entry per
 * temporary destination. Thread-safe.
 */
public final class TemporaryNames {
    private final Map<Key, TopicName> topics = new ConcurrentHashMap<>();
    private final Map<Key, String> addresses = new ConcurrentHashMap<>();

    private record Key(String vpnName, String username, String name) {
        Key(WireClient client, String name) {
            this(client.vpnName(), client.identity().username(), name);
        }
    }

    /** Adds a name, and returns the action that removes it. A client that has reconnected replaces its earlier destination. */
    public Runnable add(WireClient client, String address, TopicName topic) {
        topics.put(new Key(client, address), topic);
        addresses.put(new Key(client, topic.text()), address);
        return () -> {
            topics.remove(new Key(client, address), topic);
            addresses.remove(new Key(client, topic.text()));
        };
    }

    @Nullable
    TopicName topic(WireClient client, String address) {
        return topics.get(new Key(client, address));
    }

    @Nullable
    String address(WireClient client, TopicName topic) {
        return addresses.get(new Key(client, topic.text()));
    }
}
