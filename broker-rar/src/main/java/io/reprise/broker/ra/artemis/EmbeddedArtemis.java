package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.ra.server.ArtemisMembers;
import io.reprise.broker.ra.server.ServerObject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The messages of the Artemis servers in this WildFly. Thread-safe. */
public final class EmbeddedArtemis {
    /** More than a bridge can have prefetched. */
    private static final int MAX_RESET_MESSAGES = 100_000;

    private final RunningArtemis running;

    private EmbeddedArtemis(RunningArtemis running) {
        this.running = running;
    }

    /** Returns empty outside WildFly. */
    public static Optional<EmbeddedArtemis> find() {
        return RunningArtemis.find().map(EmbeddedArtemis::new);
    }

    /** Reads what the broker reads of each active server, looks up the rest, and throws if its classes are not as expected. Changes nothing. */
    public static void probe() {
        find().ifPresent(artemis -> {
            artemis.running.messageCounts();
            artemis.running.pausedAddresses();
            artemis.servers().map(EmbeddedStore::new).forEach(ArtemisStore::queues);
            artemis.servers().forEach(ArtemisMembers::probe);
        });
    }

    /** Returns those of the active servers. Throws {@code VPN_STARTING} while a server starts or stops. */
    public List<ArtemisStore> stores() {
        return running
                .activeServers()
                .orElseThrow(() -> new BrokerException(ErrorCode.VPN_STARTING, "Artemis is starting or stopping"))
                .stream()
                .<ArtemisStore>map(EmbeddedStore::new)
                .toList();
    }

    /**
     * Keeps rollbacks from dead-lettering or delaying the messages of a declared queue, for as long as it has consumers. Artemis treats its
     * internal queues like that. The change is not stored.
     */
    public void suspendDeliveryLimit(String queueName) {
        servers()
                .map(server -> server.call(
                        "locateQueue", ArtemisConfiguration.QUEUE_PREFIX + ArtemisNames.withoutPrefix(queueName)))
                .filter(queue -> queue.value() != null)
                .forEach(queue -> {
                    synchronized (queue.as(Object.class)) {
                        if (isInUse(queue)) {
                            queue.call("setInternalQueue", true);
                        }
                    }
                });
    }

    /** Ends {@link #suspendDeliveryLimit} for the queues that have no consumer left, and gives their messages all their attempts back. */
    public void restoreDeliveryLimits() {
        servers()
                .flatMap(EmbeddedStore::localQueues)
                .filter(queue -> queue.call("isInternalQueue").isTrue()
                        && queue.call("getName").text().startsWith(ArtemisConfiguration.QUEUE_PREFIX))
                .forEach(EmbeddedArtemis::restoreIfUnused);
    }

    /** Artemis adds a consumer under the queue's monitor. */
    private static void restoreIfUnused(ServerObject queue) {
        synchronized (queue.as(Object.class)) {
            if (!isInUse(queue)) {
                EmbeddedStore.first(queue.call("iterator"), MAX_RESET_MESSAGES, id -> true)
                        .forEach(reference -> reference.call("setDeliveryCount", 0));
                queue.call("setInternalQueue", false);
            }
        }
    }

    private static boolean isInUse(ServerObject queue) {
        return queue.call("getConsumerCount").as(Integer.class)
                        + queue.call("getDeliveringCount").as(Integer.class)
                > 0;
    }

    private Stream<ServerObject> servers() {
        return running.activeServers().stream().flatMap(List::stream);
    }
}
