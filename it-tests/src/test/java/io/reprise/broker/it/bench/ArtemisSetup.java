package io.reprise.broker.it.bench;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.ServerSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;

/**
 * Configures the server's Artemis broker for the benchmark. It creates the queues, provides enough connections and
 * threads for every sender and session, and allows local transactions on managed connections.
 *
 * <p>Paging is disabled for every queue except the one that measures paging.
 */
final class ArtemisSetup {
    private static final long NO_PAGING_BELOW_BYTES = 1L << 30;
    private static final int POOL_SIZE = 200;

    private final ServerManagement management;

    ArtemisSetup(ServerManagement management) {
        this.management = management;
    }

    /**
     * Returns the journal buffer timeouts to try, unless {@code bench.journalTimeout} fixes one. The server starts with
     * the first. The last two are WildFly's defaults for libaio and NIO.
     */
    static List<Duration> journalTimeouts() {
        String fixed = System.getProperty("bench.journalTimeout");
        return fixed != null
                ? List.of(Duration.ofNanos(Long.parseLong(fixed)))
                : Stream.of(4_000, 100_000, 500_000, 3_333_333)
                        .map(Duration::ofNanos)
                        .toList();
    }

    /** The server must be restarted afterwards. */
    void run() {
        write(
                server(),
                "journal-buffer-timeout",
                new ModelNode(journalTimeouts().get(0).toNanos()));
        write(address("pooled-connection-factory", "activemq-ra"), "max-pool-size", new ModelNode(POOL_SIZE));
        write(address("pooled-connection-factory", "activemq-ra"), "allow-local-transactions", new ModelNode(true));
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

    private static ModelNode addQueue(String queue) {
        ModelNode add = Operations.createAddOperation(address("jms-queue", queue));
        add.get("entries").add(jndiName(queue));
        return add;
    }

    /** Opens a port for remote AMQP and core clients. */
    void listenOn(int port) {
        ModelNode binding = Operations.createAddOperation(
                Operations.createAddress("socket-binding-group", "standard-sockets", "socket-binding", "remote"));
        binding.get("port").set(port);
        management.call(binding);
        ModelNode acceptor = Operations.createAddOperation(address("remote-acceptor", "remote"));
        acceptor.get("socket-binding").set("remote");
        acceptor.get("params", "protocols").set("AMQP,CORE");
        management.call(acceptor);
    }

    /** Replaces the file journal with Artemis's JDBC store, in a schema of its own. */
    void storeIn(EmbeddedMariaDb database) {
        ModelNode add = Operations.createAddOperation(
                Operations.createAddress("subsystem", "datasources", "data-source", "Artemis"));
        add.get("jndi-name").set("java:jboss/datasources/Artemis");
        add.get("driver-name").set("reprise-mariadb-driver.jar");
        add.get("connection-url")
                .set(database.jdbcUrl("artemis") + "?createDatabaseIfNotExist=true&" + ServerSettings.JDBC_OPTIONS);
        add.get("user-name").set(database.user());
        add.get("password").set(database.password());
        add.get("jta").set(false);
        management.call(add);
        write(server(), "journal-datasource", new ModelNode("Artemis"));
    }

    private void addFanOut() {
        String topicAddress = "jms.topic." + Sender.TOPIC;
        disablePaging(topicAddress);
        ModelNode topic = Operations.createAddOperation(address("jms-topic", Sender.TOPIC));
        topic.get("entries").add("java:/jms/topic/" + Sender.TOPIC);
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

    static String jndiName(String queue) {
        return "java:/jms/queue/" + queue;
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

    private static ModelNode server() {
        return Operations.createAddress("subsystem", "messaging-activemq", "server", "default");
    }

    private static ModelNode address(String kind, String name) {
        return Operations.createAddress("subsystem", "messaging-activemq", "server", "default", kind, name);
    }
}
