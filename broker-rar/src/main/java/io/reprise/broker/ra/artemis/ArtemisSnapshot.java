package io.reprise.broker.ra.artemis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The messaging subsystem at one moment. Destination names have no prefix.
 *
 * @param serverFactories the JNDI names of Artemis factories that local applications may use without intending to bypass Reprise
 * @param deploymentsWithFactories the deployments that define an Artemis factory of their own, unless bridges cover all
 *     the destinations that they declare
 * @param replaced whether the server is in replace mode
 */
public record ArtemisSnapshot(
        Map<String, Destination> queues,
        Map<String, Destination> topics,
        List<String> serverFactories,
        List<String> deploymentsWithFactories,
        boolean replaced) {

    /**
     * A declared queue or topic. It is {@code remote} on an external Artemis, and {@code bridged} if a running
     * {@code jms-bridge} consumes from it. {@code messages} is the depth of a local queue, and otherwise 0.
     */
    public record Destination(boolean remote, long messages, boolean bridged) {}

    ArtemisSnapshot withMessages(Map<String, Long> countsByQueue) {
        Map<String, Destination> counted = new HashMap<>(queues);
        counted.replaceAll((name, queue) ->
                new Destination(queue.remote(), countsByQueue.getOrDefault(name, 0L), queue.bridged()));
        return new ArtemisSnapshot(counted, topics, serverFactories, deploymentsWithFactories, replaced);
    }
}
