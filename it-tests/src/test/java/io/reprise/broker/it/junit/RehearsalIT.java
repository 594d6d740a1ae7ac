package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.fixture.PostgreSql;
import io.reprise.broker.it.server.WildFlyServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Starts the kit's server without Arquillian, as {@link TestServerIT} does. */
@Tag("system")
@SharedDataSource(name = Stamper.DATASOURCE)
@SuppressWarnings("NullAway.Init") // set by the first method
class RehearsalIT {
    private static WildFlyServer server;
    private static TestBroker broker;
    private static TestDatabase database;

    @BeforeAll
    static void start() {
        TestEnvironment environment = ServerEnvironment.start(booted -> server = booted);
        broker = new TestBroker(environment.driver(), environment.files());
        environment.driver().beginClass();
        broker.loadDefinitions("junit/shop.json");
        database = Objects.requireNonNull(
                environment.databases().prepare(RehearsalIT.class.getAnnotation(SharedDataSource.class)));
        database.execute("""
                CREATE TABLE `order` (id INT AUTO_INCREMENT PRIMARY KEY, item TEXT, remark TEXT, picture BLOB DEFAULT 0xFF00,
                    created DATETIME(6) DEFAULT NOW(6), token BINARY(16) DEFAULT RANDOM_BYTES(16))""");
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "stamps.war").addClass(Stamper.class));
        environment.driver().beginTest();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void namesTheColumnsOfGeneratedKeysClocksAndRandomNumbers() {
        assertThatThrownBy(() -> broker.rehearseRecovery("stamps.war", database, RehearsalIT::order))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("order.id: ", "order.created: ", "order.token: 0x")
                .hasMessageNotContainingAny("order.item", "order.remark", "order.picture", "The recovery is");
    }

    @Test
    void passesIfOnlyIgnoredColumnsDiffer() {
        long before = database.count("order");

        broker.rehearseRecovery("stamps.war", database, RehearsalIT::order, "order.id", "ORDER.Created", "order.token");

        assertThat(database.count("order")).isEqualTo(before + 3);
    }

    @Test
    void restoresWhileTheApplicationIsStopped() {
        List<String> states = new ArrayList<>();
        Runnable observe = () -> states.add(server.management()
                .call(Operations.createReadAttributeOperation(
                        Operations.createAddress("deployment", "stamps.war"), "status"))
                .asString());
        RestorableDatabase observed = new RestorableDatabase() {
            @Override
            public Connection connect() throws SQLException {
                return database.connect();
            }

            @Override
            public void backUp() {
                database.backUp();
            }

            @Override
            public void restore() {
                observe.run();
                database.restore();
            }
        };

        broker.rehearseRecovery("stamps.war", observed, RehearsalIT::order, "order.id", "order.created", "order.token");
        observe.run();

        assertThat(states).containsExactly("STOPPED", "OK");
    }

    @Test
    void namesAColumnThatOnlyBatchesChange() {
        assertThatThrownBy(() -> broker.rehearseRecovery(
                        "stamps.war", database, 10, RehearsalIT::order, "order.id", "order.created", "order.token"))
                .hasMessageContaining("order.remark: ")
                .hasMessageNotContaining("The recovery is");
        assertThatThrownBy(() -> broker.rehearseRecovery("stamps.war", database, 0, RehearsalIT::order))
                .hasMessageContaining("allowed: 1 to 1000");
    }

    @Test
    void refusesARehearsalThatWouldProveNothing() {
        assertThatThrownBy(() -> broker.rehearseRecovery("stamps.war", database, () -> {}))
                .hasMessageContaining("nothing to recover");
        assertThatThrownBy(() -> broker.rehearseRecovery("typo.war", database, RehearsalIT::order))
                .hasMessageContainingAll("typo.war", "stamps.war");
        assertThatThrownBy(() -> broker.rehearseRecovery("stamps.war", database, RehearsalIT::order, "id"))
                .hasMessageContainingAll("Cannot ignore 'id'", "order.id");
    }

    @Test
    void findsExchangedKeysAndLostRowsOnPostgreSql() throws Exception {
        try (PostgreSql postgreSql = PostgreSql.startTemporary()) {
            TestDatabase other = new TestDatabase(postgreSql::connect, "");
            other.execute(
                    "CREATE TABLE \"Sale\" (item TEXT, id INT PRIMARY KEY); CREATE TABLE visit (page BYTEA); CREATE TABLE gone (id INT)");
            other.execute("INSERT INTO \"Sale\" VALUES ('NULL', 1), (NULL, 2); INSERT INTO visit VALUES ('a'), ('a')");
            Map<String, TableRows> original = TableRows.readAll(other);

            other.execute(
                    "TRUNCATE \"Sale\", visit; DROP TABLE gone; INSERT INTO \"Sale\" VALUES ('NULL', 2), (NULL, 1)");

            assertThat(TableRows.differences(original, TableRows.readAll(other), name -> false))
                    .containsExactly(
                            "Sale.item: 'NULL' became NULL where id = '1'",
                            "gone: the table is missing",
                            "visit: 2 rows became 0");
        }
    }

    private static void order() {
        List.of("tea", "tea", "café").forEach(item -> broker.sendToQueue("stamps", item));
    }
}
