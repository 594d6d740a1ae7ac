package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.ra.artemis.ArtemisNames;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import io.reprise.broker.ra.artemis.ArtemisStore;
import io.reprise.broker.ra.core.message.CoreNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A destination in both brokers at one moment.
 *
 * @param queue null if Artemis does not have it
 * @param backlog null if Reprise does not have it
 */
record Pairing(
        EndpointKey endpoint,
        ArtemisStore store,
        @Nullable ArtemisQueue queue,
        @Nullable EndpointBacklog backlog) {

    /** Lists every destination of either broker. Several of Artemis's queues can have the same endpoint; a declared one comes first. */
    static List<Pairing> all(List<ArtemisStore> stores, List<EndpointBacklog> backlogs) {
        Map<EndpointKey, EndpointBacklog> byKey =
                backlogs.stream().collect(Collectors.toMap(EndpointBacklog::key, backlog -> backlog));
        List<Pairing> all = new ArrayList<>();
        for (ArtemisStore store : stores) {
            for (ArtemisQueue queue : store.queues()) {
                // WildFly gives each topic a queue of the same name that takes no messages.
                if (queue.subscription() || !queue.name().startsWith(CoreNames.TOPIC_PREFIX)) {
                    EndpointKey key = keyOf(queue);
                    all.add(new Pairing(key, store, queue, byKey.get(key)));
                }
            }
        }
        all.forEach(pairing -> byKey.remove(pairing.endpoint()));
        byKey.forEach((key, backlog) -> all.add(new Pairing(key, stores.get(0), null, backlog)));
        all.sort(Comparator.comparing((Pairing pairing) -> pairing.endpoint().toString())
                .thenComparing(pairing -> !pairing.artemisName().startsWith(CoreNames.QUEUE_PREFIX)));
        return all;
    }

    /** A queue whose name Reprise cannot use is listed under that name, so that it can be reported. */
    static EndpointKey keyOf(ArtemisQueue queue) {
        try {
            return Counterparts.endpoint(queue);
        } catch (BrokerException invalid) {
            return new EndpointKey(
                    queue.subscription() ? EndpointKind.TOPIC_ENDPOINT : EndpointKind.QUEUE, queue.name());
        }
    }

    String artemisName() {
        return queue == null ? "" : queue.name();
    }

    boolean isNamed(String name) {
        return name.equals(endpoint.name())
                || (queue != null && ArtemisNames.withoutPrefix(name).equals(ArtemisNames.withoutPrefix(queue.name())));
    }

    long artemisMsgs() {
        return queue == null ? 0 : queue.messages();
    }

    long repriseMsgs() {
        return backlog == null ? 0 : backlog.allMessages();
    }

    boolean isConsumedOnArtemis() {
        return queue != null && queue.consumers() > 0;
    }

    boolean isStaged() {
        return backlog != null && backlog.staged();
    }
}
