package io.reprise.broker.it.setup;

import static io.reprise.broker.it.setup.LoginServer.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.console.Playwright;
import io.reprise.broker.it.fixture.Api;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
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
                sql="SELECT 'secret', COALESCE(role, 'reprise-client') FROM guests WHERE name = ?", \
                clear-password-mapper={password-index=1}, attribute-mapping=[{index=2, to=groups}]}])
                /subsystem=elytron/jdbc-realm=partners:add(principal-query=[{data-source=RepriseDS, \
                sql="SELECT 'secret', 'reprise-client', name FROM partners WHERE ? IN (name, email)", \
                clear-password-mapper={password-index=1}, attribute-mapping=[{index=2, to=groups}, {index=3, to=reprise-username}]}])
                /subsystem=elytron/distributed-realm=all:add(realms=[ApplicationRealm, staff, guests, partners])
                /subsystem=elytron/security-domain=reprise:add(default-realm=all, realms=[{realm=all, role-decoder=groups-to-roles}], \
                permission-mapper=default-permission-mapper)
                /subsystem=undertow/application-security-domain=reprise:add(security-domain=reprise)
                /system-property=reprise.login.securityDomain:add(value=reprise)
                """);
        broker.reload(Installation.USER);
        execute(
                "CREATE TABLE staff (name VARCHAR(50) PRIMARY KEY, email TEXT, salt TEXT) COLLATE utf8mb4_unicode_520_ci");
        execute("""
                INSERT INTO staff VALUES ('till', 'front@example.com', 'a'), ('ann', 'accounts@example.com', 'b')""");
        execute("CREATE TABLE guests LIKE staff");
        execute("INSERT INTO guests (name) VALUES ('søren'), ('siren')");
        execute("ALTER TABLE guests ADD role TEXT");
        execute(
                "INSERT INTO guests (name, role) VALUES ('hanna', 'reprise-admin@hr'), ('payroll', 'reprise-client@hr')");
        execute("CREATE TABLE partners LIKE staff");
        execute("INSERT INTO partners (name, email) VALUES ('acme', 'sales@example.com')");
        LoginServer.restrict("till", "søren", "acme");
        adviceForLocalUsers = advice();
    }

    @ParameterizedTest
    @ValueSource(strings = {"till", "Till", "tíll ", "sales@example.com"})
    void rulesCoverSimilarNamesAndThoseThatTheRealmResolves(String name) throws JMSException {
        assertThat(publish(name, "closed")).isEqualTo(403);
        assertThat(publish(name, "open")).isEqualTo(200);
        assertThat(broker.listenersThatPublish(name, PASSWORD, "closed")).isEmpty();
        assertThat(broker.listenersThatPublish(name, PASSWORD, "open")).hasSize(3);
    }

    @Test
    void usersWithTheSameStoredPasswordStayApart() {
        assertThat(publish("søren", "closed")).isEqualTo(403);
        assertThat(publish("siren", "closed")).isEqualTo(200);
    }

    @Test
    void unknownAliasRaisesAnAlarmUntilTheVpnIsClosed() throws JMSException, IOException {
        broker.reload(Installation.USER); // No user of the realm has logged in since.
        await().atMost(Duration.ofMinutes(1)).until(() -> alarms().contains("aliases-unrestricted"));
        assertThat(publish("front@example.com", "closed")).isEqualTo(200);

        Installation.client().changeVpn(Map.of("closed", true));
        try {
            for (String alias : List.of("front@example.com", "tiłł")) {
                assertThat(publish(alias, "open")).isEqualTo(403);
                assertThat(broker.listenersThatPublish(alias, PASSWORD, "open")).isEmpty();
            }
            rulesCoverSimilarNamesAndThoseThatTheRealmResolves("till");
            rulesCoverSimilarNamesAndThoseThatTheRealmResolves("sales@example.com");
            assertThat(advice()).doesNotContain("open-acl-profile");
            await().until(() -> !alarms().contains("aliases-unrestricted"));
        } finally {
            Installation.client().changeVpn(Map.of("closed", false));
        }
    }

    @Test
    void clientWithAWrongPasswordDoesNotLockOutOneWhoseLoginIsCached() {
        for (int attempt = 0; attempt < 12; attempt++) {
            assertThat(as("ann", "wrong").get("health").status()).isEqualTo(401);
            assertThat(publish("ann", "open")).isEqualTo(200);
        }

        assertThat(LoginServer.signIn("{'username':'ann','password':'secret'}").status())
                .isEqualTo(200);
    }

    @Test
    void twoTeamsReachOnlyTheirOwnVpns() throws JMSException, IOException {
        assertThat(as(Installation.USER, Installation.PASSWORD)
                        .json("PUT", "SEMP/v2/config/msgVpns/hr", "{'closed':true}")
                        .status())
                .isEqualTo(200);
        Cli hanna = Cli.at(ShippedServer.HTTP_URI, "hanna", PASSWORD);

        hanna.run("queue create salaries --vpn hr").ok();
        assertThat(hanna.run("status --vpn hr").ok()).contains("committer.hr").doesNotContain("committer.default");
        assertThat(as("hanna", PASSWORD).get(Api.QUEUES).status()).isEqualTo(403);
        for (String user : List.of("payroll", "hanna")) {
            assertThat(publish(user, "open")).isEqualTo(403);
            assertThat(broker.listenersThatPublish(user, PASSWORD, "open")).isEmpty();
            assertThat(broker.listenersThatPublish("vpn:hr:" + user, PASSWORD, "open"))
                    .hasSize(3);
        }
        assertThat(broker.listenersThatPublish("vpn:hr:ann", PASSWORD, "open")).isEmpty();
        Playwright.test(
                "src/test/browser/one-vpn.config.js",
                Map.of("REPRISE_URL", ShippedServer.HTTP_URI + "/reprise", "REPRISE_PASSWORD_hanna", PASSWORD));
    }

    @Test
    void operatorIsAdvisedToSupplyTheName() {
        assertThat(publish("ann", "open")).isEqualTo(200);

        assertThat(adviceForLocalUsers).contains("open-acl-profile").doesNotContain("realm");
        assertThat(advice()).contains("realm-without-username");
    }

    private static String alarms() {
        return as(Installation.USER, Installation.PASSWORD)
                .get("SEMP/v2/monitor/alarms?where=active==true")
                .text();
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
