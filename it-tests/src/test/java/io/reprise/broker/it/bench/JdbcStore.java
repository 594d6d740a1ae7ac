package io.reprise.broker.it.bench;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.ServerSettings;
import java.util.List;
import java.util.Map;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;

/** Adds {@link Peer#ARTEMIS_JDBC}: a broker like WildFly's default one, with Artemis's JDBC store in a schema of its own. */
final class JdbcStore {
    static final String SCHEMA = "artemis";
    static final String MESSAGE_TABLE = SCHEMA + ".messages";

    private static final String DATASOURCE = "Artemis";
    private static final Peer PEER = Peer.ARTEMIS_JDBC;

    private final ModelNode operation = Operations.createCompositeOperation();

    private JdbcStore() {}

    static void add(ServerManagement management, EmbeddedMariaDb database) {
        management.call(addDataSource(database));
        management.call(new JdbcStore().addBroker());
    }

    static ModelNode dataSource() {
        return Operations.createAddress("subsystem", "datasources", "data-source", DATASOURCE);
    }

    /** The store borrows a connection and prepares three statements for each write, and then runs them as batches. */
    private static ModelNode addDataSource(EmbeddedMariaDb database) {
        ModelNode add = Operations.createAddOperation(dataSource());
        add.get("jndi-name").set("java:jboss/datasources/" + DATASOURCE);
        add.get("driver-name").set("reprise-mariadb-driver.jar");
        add.get("connection-url").set(database.jdbcUrl(SCHEMA) + "?useBulkStmts=true&" + ServerSettings.JDBC_OPTIONS);
        add.get("user-name").set(database.user());
        add.get("password").set(database.password());
        add.get("jta").set(false);
        add.get("validate-on-match").set(false);
        add.get("prepared-statements-cache-size").set(32);
        add.get("transaction-isolation").set("TRANSACTION_READ_COMMITTED");
        return add;
    }

    /** It is one operation, because a broker starts at once, and would lock the default broker's directories. */
    private ModelNode addBroker() {
        addStep(Map.of(
                "journal-datasource",
                DATASOURCE,
                "journal-messages-table",
                "messages",
                "elytron-domain",
                "ApplicationDomain"));
        for (String directory : List.of("bindings", "journal", "large-messages", "paging")) {
            addStep(Map.of("path", "activemq-jdbc/" + directory), "path", directory + "-directory");
        }
        addStep(Map.of(), "security-setting", "#");
        addStep(
                Map.of(
                        "send",
                        true,
                        "consume",
                        true,
                        "create-non-durable-queue",
                        true,
                        "delete-non-durable-queue",
                        true),
                "security-setting",
                "#",
                "role",
                "guest");
        addStep(Map.of("max-size-bytes", 10 << 20, "page-size-bytes", 2 << 20), "address-setting", "#");
        for (String side : List.of("in-vm-acceptor", "in-vm-connector")) {
            addStep(Map.of("server-id", 1), side, "in-vm")
                    .get("params", "buffer-pooling")
                    .set("false");
        }
        ModelNode factory = addStep(
                Map.of("transaction", "xa"),
                "pooled-connection-factory",
                PEER.adapter().replace(".rar", ""));
        factory.get("entries").add(PEER.connectionFactory());
        factory.get("connectors").add("in-vm");
        return operation;
    }

    /** Returns the step, which adds a resource below the broker. */
    private ModelNode addStep(Map<String, Object> attributes, String... path) {
        ModelNode address =
                Operations.createAddress("subsystem", "messaging-activemq", "server", ArtemisSetup.serverName(PEER));
        for (int i = 0; i < path.length; i += 2) {
            address.add(path[i], path[i + 1]);
        }
        ModelNode step = operation.get("steps").add().set(Operations.createAddOperation(address));
        attributes.forEach((name, value) -> step.get(name).set(value.toString()));
        return step;
    }
}
