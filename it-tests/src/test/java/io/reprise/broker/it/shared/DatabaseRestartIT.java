package io.reprise.broker.it.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ApplicationDatasource;
import io.reprise.broker.it.server.ApplicationDatasource.Kind;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.shared.RestartBean.Style;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Beans whose shared datasources lose their connections. Each message has one attempt, so any counted failure makes a dead letter. */
@Tag("system")
class DatabaseRestartIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);
    private static final String DEAD = "#DEAD_MSG_QUEUE";
    private static final String INSERT = "INSERT INTO orders VALUES (UUID(), 'REDELIVERED')";
    private static final ApplicationUser ADMIN =
            ApplicationUser.withGeneratedPassword("admin", "reprise-admin", "reprise-client");

    /** Each names a datasource, its bean and its queue. */
    private static final List<String> NAMES = List.of("Validated", "ValidatedXa", "Plain", "PlainXa", "Agroal");

    private static final String UNVALIDATED =
            " --driver-name=reprise-mariadb-driver.jar --user-name=shop --password=secret --min-pool-size=8 --pool-prefill=true";
    private static final String BEAN = """
            <message-driven>
              <ejb-name>%s</ejb-name>
              <ejb-class>%s</ejb-class>
              <messaging-type>jakarta.jms.MessageListener</messaging-type>
              <activation-config>%s</activation-config>
            </message-driven>""";
    private static final String PROPERTY = """
            <activation-config-property>
              <activation-config-property-name>%s</activation-config-property-name>
              <activation-config-property-value>%s</activation-config-property-value>
            </activation-config-property>""";

    private static EmbeddedMariaDb database;
    private static WildFlyServer server;
    private static RepriseClient client;

    @BeforeAll
    static void start() throws SQLException {
        database = EmbeddedMariaDb.startTemporary();
        execute(
                "CREATE DATABASE shop",
                "CREATE TABLE shop.orders (id VARCHAR(40) PRIMARY KEY, name VARCHAR(40))",
                "GRANT ALL ON shop.* TO shop IDENTIFIED BY 'secret'",
                "GRANT EXECUTE ON reprise.* TO shop");
        String url = "jdbc:mariadb://127.0.0.1:" + database.port() + "/shop";
        List<String> unvalidated = new ArrayList<>(SharedTransactionIT.AGROAL);
        unvalidated.add(
                "data-source add --name=Plain --jndi-name=java:jboss/datasources/Plain --connection-url=${shop.url}"
                        + UNVALIDATED);
        unvalidated.add("xa-data-source add --name=PlainXa --jndi-name=java:jboss/datasources/PlainXa"
                + " --xa-datasource-properties={\"Url\"=>\"${shop.url}\"}" + UNVALIDATED);
        ServerConfiguration validated = ServerConfiguration.reprise()
                .with(new ApplicationDatasource(
                        "Validated", Kind.LAST_RESOURCE, url + "?sessionVariables=sql_mode=ORACLE", "shop", "secret"))
                .with(new ApplicationDatasource("ValidatedXa", Kind.XA, url, "shop", "secret"));
        server = WildFlyServer.create(
                ServerSettings.in(Path.of("target", "it", "database-restart"))
                        .withConfiguration(validated)
                        .withJavaOptions(JavaProcess.serverOptions())
                        .withDatabase(database)
                        .withProperty("shop.url", url)
                        .withProperty("reprise.failurePauseInterval", "PT0.2S")
                        .withUser(ADMIN),
                unvalidated);
        server.start();
        server.management().deploy(BrokerEar.file());
        client = new RepriseClient(server.httpUri(), ADMIN.name(), ADMIN.password());
        client.awaitReady(TIMEOUT);
        NAMES.forEach(name -> client.createQueue(name, Map.of("maxRedelivery", 1)));
        deploy();
    }

    private static void deploy() {
        String beans = NAMES.stream()
                .map(name -> BEAN.formatted(
                        name,
                        RestartBean.class.getName(),
                        PROPERTY.formatted("destination", name)
                                + PROPERTY.formatted("sharedDataSource", "java:jboss/datasources/" + name)))
                .collect(Collectors.joining("", "<enterprise-beans>", "</enterprise-beans>"));
        String descriptor =
                "<ejb-jar xmlns='https://jakarta.ee/xml/ns/jakartaee' version='4.0'>" + beans + "</ejb-jar>";
        String persistence = SharedTransactionIT.PERSISTENCE
                .replace(Shop.LOCAL, "java:jboss/datasources/Plain")
                // Hibernate would otherwise need a working connection to start.
                .replace(
                        "<properties>",
                        "<properties><property name='hibernate.dialect' value='org.hibernate.dialect.MariaDBDialect'/>");
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "shop.war")
                        .addClasses(Shop.class, RestartBean.class)
                        .addAsResource(new StringAsset(persistence), "META-INF/persistence.xml")
                        .addAsWebInfResource(new StringAsset(descriptor), "ejb-jar.xml"));
        NAMES.forEach(name -> client.awaitConsumers(name, 1, TIMEOUT));
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
        database.close();
    }

    /** Also leaves a connection in each pool. */
    @BeforeEach
    void reset() throws SQLException {
        sendToAll(Style.THROWS, INSERT);
        awaitDrained();
        client.purge(DEAD);
        execute("DELETE FROM shop.orders", "CREATE OR REPLACE TABLE shop.calls (queue VARCHAR(40)) ENGINE = MyISAM");
    }

    @Test
    void onlyDatasourcesWithoutValidationRaiseTheAlarm() {
        assertThat(client.alarms("shared-datasource-unvalidated"))
                .hasSize(3)
                .asString()
                .contains("/Plain does not validate", "/PlainXa does not validate", "/Agroal does not validate")
                .contains("validate-on-match=true");
    }

    @Test
    void theLogWarnsOnceOfEachUnvalidatedDatasourceThatATransactionUses() {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(server.log())
                        .content()
                        .containsOnlyOnce("/Plain keeps broken connections")
                        .containsOnlyOnce("/PlainXa keeps broken connections")
                        .doesNotContain("/Validated keeps", "/ValidatedXa keeps"));
    }

    @ParameterizedTest
    @EnumSource(names = {"THROWS", "MARKS", "PERSISTS"})
    void aRestartOfTheDatabaseCostsNoAttempt(Style style) throws SQLException {
        List<String> queues = style == Style.PERSISTS ? List.of("Plain") : NAMES;
        database.stop();
        startDatabase();

        for (int i = 0; i < 10; i++) {
            queues.forEach(queue -> client.sendToQueue(queue, style + " " + INSERT));
        }

        assertOrders(10 * queues.size());
    }

    @Test
    void aBeanStartsOnAPoolOfBrokenConnections() throws SQLException {
        server.management().undeploy("shop.war");
        await().atMost(TIMEOUT)
                .until(() -> client.alarms("shared-datasource-unvalidated").isEmpty());
        execute("KILL USER shop");

        deploy();
        sendToAll(Style.THROWS, INSERT);

        assertOrders(NAMES.size());
    }

    @ParameterizedTest
    @CsvSource({"THROWS,false", "MARKS,false", "IGNORES,false", "THROWS,true"})
    void aConnectionThatBreaksDuringADeliveryCostsNoAttempt(Style style, boolean databaseCrashes) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("LOCK TABLES shop.orders WRITE");
            sendToAll(style, INSERT);
            await().atMost(TIMEOUT)
                    .until(() -> count("information_schema.processlist WHERE info LIKE 'INSERT INTO orders%'")
                            == NAMES.size());
            if (databaseCrashes) {
                database.kill();
                startDatabase();
            } else {
                statement.execute("KILL USER shop");
            }
        }

        assertOrders(NAMES.size());
        assertThat(schema().column("SELECT name FROM shop.orders"))
                .as("JMSRedelivered")
                .containsOnly("true");
    }

    @ParameterizedTest
    @EnumSource(names = {"THROWS", "MARKS"})
    void messagesWaitWhileNoConnectionCanBeOpened(Style style) throws SQLException {
        execute("ALTER USER shop ACCOUNT LOCK", "KILL USER shop", "FLUSH STATUS");
        try {
            sendToAll(style, INSERT);
            await().atMost(TIMEOUT)
                    .until(() -> client.depth(DEAD) > 0
                            || count(
                                            "information_schema.global_status WHERE variable_name = 'Aborted_connects' AND variable_value > 150")
                                    == 1);

            assertThat(NAMES)
                    .allSatisfy(name -> assertThat(client.statistics(name).get("conditionReason"))
                            .asString()
                            .contains(name + " had no working connection"));
        } finally {
            execute("ALTER USER shop ACCOUNT UNLOCK");
        }

        assertOrders(NAMES.size());
    }

    @ParameterizedTest
    @CsvSource({"SIGNAL SQLSTATE '45000',1", "DELETE FROM missing,1", "KILL CONNECTION_ID(),4"})
    void aMessageThatAlwaysFailsBecomesADeadLetter(String sql, int calls) throws SQLException {
        NAMES.forEach(name -> client.sendToQueue(
                name, "THROWS BEGIN NOT ATOMIC INSERT INTO calls VALUES ('" + name + "'); " + sql + "; END"));

        awaitDrained();

        assertThat(client.depth(DEAD)).isEqualTo(NAMES.size());
        for (String name : NAMES) {
            assertThat(count("shop.calls WHERE queue = '" + name + "'"))
                    .as(name)
                    .isEqualTo(calls);
        }
    }

    private static void startDatabase() {
        await().atMost(TIMEOUT).until(() -> client.health().contains("DOWN"));
        database.start();
        client.awaitReady(TIMEOUT);
    }

    private static void sendToAll(Style style, String sql) {
        NAMES.forEach(name -> client.sendToQueue(name, style + " " + sql));
    }

    private static void awaitDrained() {
        NAMES.forEach(name -> client.awaitDrained(name, TIMEOUT));
    }

    private static void assertOrders(int expected) throws SQLException {
        awaitDrained();
        assertThat(client.depth(DEAD)).as("dead letters").isZero();
        assertThat(count("shop.orders")).isEqualTo(expected);
    }

    private static int count(String rows) throws SQLException {
        return Integer.parseInt(schema().column("SELECT COUNT(*) FROM " + rows).get(0));
    }

    private static void execute(String... statements) throws SQLException {
        for (String sql : statements) {
            schema().execute(sql);
        }
    }

    private static TestSchema schema() {
        return new TestSchema(database.jdbcUrl(), database.user(), database.password());
    }
}
