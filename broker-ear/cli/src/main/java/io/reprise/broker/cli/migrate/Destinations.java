package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration.JmsQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The queues and topics that the files declare, by Artemis server. The first declaration of a name counts. */
final class Destinations {
    private final Map<String, List<JmsQueue>> queues = new HashMap<>();
    private final Map<String, List<String>> topics = new HashMap<>();
    private final Map<String, String> fileByElement = new HashMap<>();
    private final UnboundNames jndiNames = new UnboundNames();

    UnboundNames jndiNames() {
        return jndiNames;
    }

    void addQueue(String file, String server, String name, String selector, boolean durable) {
        String plain = without(ArtemisConfiguration.QUEUE_PREFIX, name);
        fileByElement.putIfAbsent("jms-queue " + plain, file);
        queues.computeIfAbsent(serverName(server), none -> new ArrayList<>())
                .add(new JmsQueue(plain, selector, durable));
    }

    void addTopic(String file, String server, String name) {
        String plain = without(ArtemisConfiguration.TOPIC_PREFIX, name);
        fileByElement.putIfAbsent("jms-topic " + plain, file);
        topics.computeIfAbsent(serverName(server), none -> new ArrayList<>()).add(plain);
    }

    List<JmsQueue> queues(String server) {
        return queues.getOrDefault(server, List.of());
    }

    List<String> topics(String server) {
        return topics.getOrDefault(server, List.of());
    }

    /** Returns the file that declares an element such as {@code jms-queue orders}. */
    Optional<String> fileOf(String element) {
        return Optional.ofNullable(fileByElement.get(element));
    }

    static String without(String prefix, String name) {
        return name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    }

    private static String serverName(String given) {
        return given.isEmpty() ? "default" : given;
    }
}
