package io.reprise.broker.it.setup;

import static io.reprise.broker.it.setup.LoginServer.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests JDBC realms that accept a name or an email address. Only {@code partners} supplies {@code reprise-username}. All users have the same password. */
@Tag("system")
class JdbcRealmIT {
    private static final String PASSWORD = "secret";

    @AutoClose
    private static LoginServer broker;

    private static String adviceForLocalUsers;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        broker = new LoginServer(folder);
        broker.start("");
        broker.configure("""
                /subsystem=elytron/jdbc-realm=staff:add(principal-query=[{data-source=RepriseDS, \
                sql="SELECT TO_BASE64(UNHEX(SHA2(CONCAT('secret', salt), 256))), TO_BASE64(salt), 'reprise-client' FROM staff WHERE ? IN (name, email)", \
                salted-simple-digest-mapper={algorithm=password-salt-digest-sha-256, password-index=1, salt-index=2}, \
                attribute-mapping=[{index=3, to=groups}]}])
                /subsystem=elytron/jdbc-realm=guests:add(principal-query=[{data-source=RepriseDS, \
                sql="SELECT 'secret', 'reprise-client' FROM guests WHERE name = ?", \
                clear-password-mapper={password-index=1}, attribute-mapping=[{index=2, to=groups}]}])
                /subsystem=elytron/jdbc-realm=partners:add(principal-query=[{data-source=RepriseDS, \
                sql="SELECT 'secret', 'reprise-client', name FROM partners WHERE ? IN (name, email)", \
                clear-password-mapper={password-index=1}, attribute-mapping=[{index=2, to=groups}, {index=3, to=reprise-username}]}])
                /subsystem=elytron/distributed-realm=all:add(realms=[ApplicationRealm, staff, guests, partners])
                /subsystem=elytron/security-domain=reprise:add(default-realm=all, realms=[{realm=all, role-decoder=groups-to-roles}], \
                permission-mapper=default-permission-mapper)
                /subsystem=undertow/application-security-domain=reprise:add(security-domain=reprise)
                /system-property=reprise.login.securityDomain:add(value=reprise)
                /system-property=reprise.web.maxConsumersPerUser:add(value=1)
                """);
        broker.reload(Installation.USER);
        execute(
                "CREATE TABLE staff (name VARCHAR(50) PRIMARY KEY, email TEXT, salt TEXT) COLLATE utf8mb4_unicode_520_ci");
        execute("""
                INSERT INTO staff VALUES ('till', 'front@example.com', 'a'), ('ann', 'accounts@example.com', 'b'),
                ('bob', 'store@example.com', 'c'), ('eve', 'yard@example.com', 'd'), ('joe', 'gate@example.com', 'e'),
                ('lily', NULL, 'g'), ('lély', NULL, 'h'), ('device1', NULL, 'f'), ('device2', NULL, 'f')""");
        execute("CREATE TABLE guests LIKE staff");
        execute("INSERT INTO guests (name) VALUES ('olga'), ('søren'), ('max')");
        execute("CREATE TABLE partners LIKE staff");
        execute("INSERT INTO partners (name, email) VALUES ('acme', 'sales@example.com')");
        LoginServer.restrict("till", "bob", "eve", "lily", "device1", "olga", "søren", "acme");
        adviceForLocalUsers = advice();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"till", "Front@example.com", "front＠example.com", "tiłł", "Øłga", "soren", "sales@example.com"})
    void noNameEscapesTheRules(String name) throws JMSException {
        assertThat(publish(name, "closed")).isEqualTo(403);
        assertThat(publish(name, "open")).isEqualTo(200);
        assertThat(broker.listenersThatPublish(name, PASSWORD, "closed")).isEmpty();
        assertThat(broker.listenersThatPublish(name, PASSWORD, "open")).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"device2", "max"})
    void usersWithTheSameStoredPasswordStayApart(String name) {
        assertThat(publish(name, "closed")).isEqualTo(200);
    }

    @Test
    void anotherUserIsFreeUntilHeGetsRules() {
        assertThat(publish("gate@example.com", "closed")).isEqualTo(200);

        LoginServer.create("clientUsernames", "{'clientUsername':'joe','aclProfileName':'tills','enabled':true}");

        await().until(() -> publish("gate@example.com", "closed") == 403);
    }

    @Test
    void newPasswordHashDoesNotFreeAnAlias() throws SQLException {
        assertThat(publish("store@example.com", "closed")).isEqualTo(403);

        execute("UPDATE staff SET salt = 'new' WHERE name = 'bob'");

        assertThat(publish("Store@example.com", "closed")).isEqualTo(403);
        assertThat(publish("store@example.com", "closed")).isEqualTo(403);
    }

    @Test
    void lockOutNeitherFreesAnAliasNorRestrictsOthers() {
        assertThat(publish("eve", "open")).isEqualTo(200);

        lockOut("eve");

        assertThat(publish("yard@example.com", "closed")).isEqualTo(403);
        assertThat(publish("Accounts@example.com", "closed")).isEqualTo(200);
    }

    @Test
    void newPasswordHashDuringALockOutNeitherFreesASpellingNorRestrictsOthers() throws SQLException {
        assertThat(publish("lily", "closed")).isEqualTo(403);

        lockOut("lily");
        execute("UPDATE staff SET salt = 'newer' WHERE name = 'lily'");

        assertThat(publish("liły", "closed")).isEqualTo(403);
        assertThat(publish("lély", "closed")).isEqualTo(200);
    }

    @Test
    void namesOfAUserWithoutAClientUsernameShareLimits() {
        Installation.client().createQueue("orders", Map.of("permission", "consume"));
        String consumers = "rest/v1/default/QUEUE/orders/consumers";

        assertThat(as("ann", PASSWORD).json("POST", consumers, "{}").status()).isEqualTo(201);
        assertThat(as("till", PASSWORD).json("POST", consumers, "{}").status()).isEqualTo(201);
        assertThat(as("accounts@example.com", PASSWORD)
                        .json("POST", consumers, "{}")
                        .text())
                .contains("maxConsumersPerUser");
    }

    @Test
    void operatorIsAdvisedToSupplyTheName() {
        assertThat(publish("ann", "open")).isEqualTo(200);

        assertThat(adviceForLocalUsers).contains("open-acl-profile").doesNotContain("realm");
        assertThat(advice()).contains("realm-without-username");
    }

    private static void lockOut(String user) {
        for (int i = 0; i < 10; i++) {
            assertThat(as(user, "wrong").get("health").status()).isEqualTo(401);
        }
    }

    private static String advice() {
        return as(Installation.USER, Installation.PASSWORD)
                .get("SEMP/v2/monitor/msgVpns/default/advice?count=100")
                .text();
    }

    private static int publish(String user, String topic) {
        return as(user, PASSWORD).post("rest/v1/default/TOPIC/" + topic, "x").status();
    }

    private static void execute(String sql) throws SQLException {
        var schema = broker.installation.schema();
        try (Connection connection = DriverManager.getConnection(schema.jdbcUrl(), schema.user(), schema.password());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
