package io.reprise.broker.it.bench;

import io.reprise.broker.it.server.ServerManagement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;

/**
 * Configures one of the server's Artemis brokers for the benchmark. It creates the queues, provides enough connections and
 * threads for every sender and session, and allows local transactions on managed connections.
 *
 * <p>Paging is disabled for every queue except the one that measures paging.
 */
final class ArtemisSetup {
    private static final long NO_PAGING_BELOW_BYTES = 1L << 30;
    private static final int POOL_SIZE = 200;

    /** A large message is stored apart, which is slower. The journal takes no record above its buffer of 490 KiB. */
    private static final int JOURNAL_LARGE_MESSAGE_BYTES = 400_000;

    private static final int JDBC_LARGE_MESSAGE_BYTES = 4_000_000;

    private final ServerManagement management;
    private final Peer peer;

    ArtemisSetup(ServerManagement management, Peer peer) {
        this.management = management;
        this.peer = peer;
    }

    /**
     * Returns the times to try for which the store collects records before it writes them. The journal's last two are WildFly's
     * defaults for libaio and NIO, and {@code bench.journalTimeout} fixes one. The JDBC store takes whole milliseconds, by default 5.
     */
    static List<Duration> journalTimeouts(Peer peer) {
        if (peer == Peer.ARTEMIS_JDBC) {
            return Stream.of(1, 5, 15).map(Duration::ofMillis).toList();
        }
        String fixed = System.getProperty("bench.journalTimeout");
        return fixed != null
                ? List.of(Duration.ofNanos(Long.parseLong(fixed)))
                : Stream.of(4_000, 100_000, 500_000, 3_333_333)
                        .map(Duration::ofNanos)
                        .toList();
    }

    /** Returns the broker's name in the messaging subsystem. */
    static String serverName(Peer peer) {
        return peer == Peer.ARTEMIS ? "default" : "jdbc";
    }

    /** The server must be restarted afterwards. */
    void run() {
        ModelNode factory = address("pooled-connection-factory", peer.adapter().replace(".rar", ""));
        write(factory, "max-pool-size", new ModelNode(POOL_SIZE));
        write(factory, "allow-local-transactions", new ModelNode(true));
        write(
                factory,
                "min-large-message-size",
                new ModelNode(peer == Peer.ARTEMIS ? JOURNAL_LARGE_MESSAGE_BYTES : JDBC_LARGE_MESSAGE_BYTES));
        write(server(), "thread-pool-max-size", new ModelNode(POOL_SIZE));
        write(
                Operations.createAddress("subsystem", "messaging-activemq"),
                "global-client-thread-pool-max-size",
                new ModelNode(POOL_SIZE));
        for (String queue : BenchRow.queues()) {
            if (!queue.equals(BenchRow.PUBLISH_QUEUE)) {
                disablePaging("jms.queue." + queue);
            }
            management.call(addQueue(queue));
        }
        addFanOut();
    }

    /** Adds them one at a time, because Artemis can fail a large batch with "Queue does not exist". */
    void addIdleQueues(int count) {
        for (int i = 0; i < count; i++) {
            management.call(addQueue("idle-" + i));
        }
    }

    private ModelNode addQueue(String queue) {
        ModelNode add = Operations.createAddOperation(address("jms-queue", queue));
        add.get("entries").add(jndiName(peer, queue));
        return add;
    }

    /** Opens a port for remote AMQP and core clients. */
    void listenOn(int port) {
        ModelNode binding = Operations.createAddOperation(
                Operations.createAddress("socket-binding-group", "standard-sockets", "socket-binding", peer.label()));
        binding.get("port").set(port);
        management.call(binding);
        ModelNode acceptor = Operations.createAddOperation(address("remote-acceptor", "remote"));
        acceptor.get("socket-binding").set(peer.label());
        acceptor.get("params", "protocols").set("AMQP,CORE");
        management.call(acceptor);
    }

    private void addFanOut() {
        String topicAddress = "jms.topic." + Sender.TOPIC;
        disablePaging(topicAddress);
        ModelNode topic = Operations.createAddOperation(address("jms-topic", Sender.TOPIC));
        topic.get("entries").add("java:/jms/topic/" + peer.label() + "/" + Sender.TOPIC);
        management.call(topic);
        for (String queue : BenchRow.FAN_OUT_QUEUES) {
            ModelNode add = Operations.createAddOperation(address("queue", queue));
            add.get("queue-address").set(topicAddress);
            add.get("durable").set(true);
            management.call(add);
        }
    }

    private void disablePaging(String match) {
        ModelNode unpaged = Operations.createAddOperation(address("address-setting", match));
        unpaged.get("max-size-bytes").set(NO_PAGING_BELOW_BYTES);
        management.call(unpaged);
    }

    static String jndiName(Peer peer, String queue) {
        return "java:/jms/queue/" + peer.label() + "/" + queue;
    }

    ModelNode invokeOnQueue(String operation, String queue) {
        String kind = BenchRow.FAN_OUT_QUEUES.contains(queue) ? "queue" : "jms-queue";
        return management.call(Operations.createOperation(operation, address(kind, queue)));
    }

    /** Returns the journal type that Artemis reported in the server log. */
    static String journal(List<String> serverLog) {
        boolean aio = serverLog.stream().anyMatch(line -> line.contains("AMQ221012"));
        boolean nio = serverLog.stream().anyMatch(line -> line.contains("AMQ221013"));
        if (aio == nio) {
            throw new IllegalStateException("the server's log doesn't say which journal Artemis uses");
        }
        return aio ? "libaio" : "NIO";
    }

    private void write(ModelNode address, String attribute, ModelNode value) {
        ModelNode write = Operations.createWriteAttributeOperation(address, attribute, value);
        management.call(write);
    }

    private ModelNode server() {
        return Operations.createAddress("subsystem", "messaging-activemq", "server", serverName(peer));
    }

    private ModelNode address(String kind, String name) {
        return Operations.createAddress("subsystem", "messaging-activemq", "server", serverName(peer), kind, name);
    }
}
