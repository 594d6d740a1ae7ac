package io.reprise.broker.it.setup;

import static io.reprise.broker.it.setup.LoginServer.anonymous;
import static io.reprise.broker.it.setup.LoginServer.as;
import static io.reprise.broker.it.setup.LoginServer.manual;
import static io.reprise.broker.it.setup.LoginServer.signIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.server.ApplicationUser;
import jakarta.jms.JMSException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests logins against OpenLDAP: first beside the local users and without {@code reprise-username}, then as docs/logins.md sets it up. */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LdapIT {
    private static final String PASSWORD = "secret";
    private static final String DN = "UID = t\\69ll, ou=People,dc=example,dc=com";
    private static final Path LOCAL_USERS =
            ShippedServer.HOME.resolve("standalone/configuration/application-users.properties");

    @AutoClose
    private static Slapd directory;

    @AutoClose
    private static LoginServer broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        directory = new Slapd(folder);
        broker = new LoginServer(folder);
        for (String name : List.of("bob", "Bob")) {
            ApplicationUser user = new ApplicationUser(name, PASSWORD, List.of("reprise-client"));
            Files.writeString(LOCAL_USERS, "\n" + user.userLine() + "\n", StandardOpenOption.APPEND);
            Files.writeString(
                    LOCAL_USERS.resolveSibling("application-roles.properties"),
                    "\n" + user.rolesLine() + "\n",
                    StandardOpenOption.APPEND);
        }
        String realm = commandsOfTheManual()
                .replaceFirst("(?s)/subsystem=elytron/security-domain.*", "")
                .replaceFirst(".*reprise-username.*\n", "")
                .replace("to=Roles", "to=groups")
                .replace(
                        "rdn-identifier=uid,",
                        "rdn-identifier=uid, filter-name=\"(|(uid={0})(mail={0})(mail={0}@shop.example))\",")
                .replace("reprise-ldap", "company");
        broker.start(realm + """
                /subsystem=elytron/distributed-realm=all:add(realms=[ApplicationRealm, company])
                /subsystem=elytron/security-domain=ApplicationDomain:list-add(name=realms, value={realm=all, role-decoder=groups-to-roles})
                /subsystem=elytron/security-domain=ApplicationDomain:write-attribute(name=default-realm, value=all)
                /system-property=reprise.web.maxConsumersPerUser:add(value=1)
                """);
        LoginServer.restrict("till", "bob");
        LoginServer.create("clientUsernames", "{'clientUsername':'JSmith','enabled':false}");
    }

    private static String commandsOfTheManual() {
        return manual("ldap-realm").replace("ldaps://ldap.example.com", directory.url());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "till",
                "Till",
                "checkout",
                "Front@example.com",
                "desk",
                " till  ",
                "ｔｉｌｌ",
                "TİLL",
                "till\u00a0",
                DN,
                "uid=\"till\";ou=people,dc=example,dc=com"
            })
    void noSpellingEscapesTheRules(String name) throws JMSException {
        assertThat(publish(name, "closed")).isEqualTo(403);
        assertThat(publish(name, "open")).isEqualTo(200);
        assertThat(broker.listenersThatPublish(name, PASSWORD, "closed")).isEmpty();
        assertThat(broker.listenersThatPublish(name, PASSWORD, "open")).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "till\0x",
                "ti\u00adll",
                "til*",
                "uid=t\\ill,ou=people,dc=example,dc=com",
                "uid=#0C0474696C6C,ou=people,dc=example,dc=com"
            })
    void doubtfulSpellingIsRefusedOrRestricted(String name) {
        assertThat(publish(name, "closed")).isGreaterThanOrEqualTo(400);
    }

    @Test
    void disabledUserStaysOutInLowerCase() {
        assertThat(publish("jsmith", "open")).isEqualTo(403);
        assertThat(as("jsmith", PASSWORD).get("rest/ws").status()).isEqualTo(403);
    }

    @Test
    void consoleSessionDoesNotEscapeTheRules() {
        assertThat(publish(signIn("{'username':'CHECKOUT','password':'secret'}"), "closed"))
                .isEqualTo(403);
    }

    @Test
    void onlyTheNamesOfOneUserShareTheLimitOfConsumers() {
        Installation.client().createQueue("orders", Map.of("permission", "consume"));
        String consumers = "rest/v1/default/QUEUE/orders/consumers";

        for (String name : List.of("desk", "ann", "bob", "Bob")) {
            assertThat(as(name, PASSWORD).json("POST", consumers, "{}").status())
                    .as(name)
                    .isEqualTo(201);
        }
        for (String name : List.of("till", "Desk", "checkout")) {
            assertThat(as(name, PASSWORD).json("POST", consumers, "{}").text())
                    .as(name)
                    .contains("maxConsumersPerUser");
        }
    }

    @Test
    void anotherUserIsFreeUntilOneOfHerNamesGetsRules() throws JMSException {
        assertThat(publish("accounts", "closed")).isEqualTo(200);
        assertThat(broker.listenersThatPublish("ann", PASSWORD, "closed")).hasSize(3);

        LoginServer.create("clientUsernames", "{'clientUsername':'accounts','aclProfileName':'tills','enabled':true}");

        assertThat(publish("ann", "closed")).isEqualTo(403);
    }

    @Test
    void localUsersThatDifferInCaseKeepTheirOwnRights() throws JMSException {
        assertThat(publish("bob", "closed")).isEqualTo(403);
        assertThat(publish("Bob", "closed")).isEqualTo(200);
        assertThat(broker.listenersThatPublish("Bob", PASSWORD, "closed")).hasSize(3);
    }

    @Test
    void outageIsNotAWrongPassword() {
        String credentials = "{'username':'till','password':'secret'}";
        ApiResponse session = signIn(credentials);
        directory.close();
        try {
            assertThat(List.of(signIn(credentials), as("till", PASSWORD).get("health")))
                    .allSatisfy(response -> {
                        assertThat(response.text()).contains("The login service is unavailable");
                        assertThat(response.status()).isEqualTo(503);
                    });
            assertThat(publish(session, "open")).isEqualTo(200);
            assertThat(publish("bob", "open")).isEqualTo(200);
        } finally {
            directory.start();
        }
        await().until(() -> signIn(credentials).status() == 200);
        assertThat(signIn("{'username':'till','password':'wrong'}").text()).contains("password is wrong");
        assertThat(as("till", "wrong").get("health").status()).isEqualTo(401);
    }

    @Test
    void installerStoresNothingOfTheDirectorysAdministrator() {
        assertThat(broker.installAgain("dora")).contains("a message was stored");
        assertThat(LOCAL_USERS).content().doesNotContain("dora");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void withTheManualsSetUpEverySpellingAndAliasIsTheSameUser() throws Exception {
        broker.configure(
                commandsOfTheManual()
                        + "/subsystem=elytron/security-domain=ApplicationDomain:write-attribute(name=default-realm, value=ApplicationRealm)");
        broker.reload("dora");

        for (String name : List.of("Till", "checkout", DN)) {
            noSpellingEscapesTheRules(name);
        }
        ApiResponse session = signIn("{'username':'Checkout','password':'secret'}");
        assertThat(session.json().getString("username")).isEqualTo("till");
        assertThat(publish(session, "closed")).isEqualTo(403);
        assertThat(publish("Bob", "open")).isEqualTo(401);
        assertThat(LoginServer.otherApplication().text()).isEqualTo("the login form");
        installerStoresNothingOfTheDirectorysAdministrator();
    }

    private static int publish(String user, String topic) {
        return as(user, PASSWORD).post("rest/v1/default/TOPIC/" + topic, "x").status();
    }

    private static int publish(ApiResponse session, String topic) {
        return anonymous()
                .post(
                        "rest/v1/default/TOPIC/" + topic,
                        "x",
                        "Cookie",
                        session.header("Set-Cookie").replaceFirst(";.*", ""),
                        "X-CSRF-Token",
                        session.json().getString("csrfToken"))
                .status();
    }
}
