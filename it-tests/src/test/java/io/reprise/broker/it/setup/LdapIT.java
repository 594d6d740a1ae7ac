package io.reprise.broker.it.setup;

import static io.reprise.broker.it.setup.LoginServer.anonymous;
import static io.reprise.broker.it.setup.LoginServer.as;
import static io.reprise.broker.it.setup.LoginServer.manual;
import static io.reprise.broker.it.setup.LoginServer.signIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.proxy.HttpProxies;
import io.reprise.broker.it.server.ApplicationUser;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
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

    private static final Tokens TOKENS = Tokens.withNewKey();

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
        // A company's existing realm, which lacks the manual's attribute for the user's one name
        String realm = """
                /subsystem=elytron/dir-context=company:add(url="%s", principal="cn=reprise,dc=example,dc=com", \
                credential-reference={clear-text=change-me}, connection-timeout=600000, read-timeout=600000)
                /subsystem=elytron/ldap-realm=company:add(dir-context=company, direct-verification=true, identity-mapping={ \
                rdn-identifier=uid, filter-name="(|(uid={0})(mail={0})(mail={0}@shop.example))", \
                search-base-dn="ou=people,dc=example,dc=com", attribute-mapping=[ \
                {filter="(member={1})", filter-base-dn="ou=groups,dc=example,dc=com", from=cn, to=groups}]})
                """.formatted(directory.url());
        broker.start(realm + """
                /subsystem=elytron/distributed-realm=all:add(realms=[ApplicationRealm, company])
                /subsystem=elytron/security-domain=ApplicationDomain:list-add(name=realms, value={realm=all, role-decoder=groups-to-roles})
                /subsystem=elytron/security-domain=ApplicationDomain:write-attribute(name=default-realm, value=all)
                /system-property=reprise.web.maxConsumersPerUser:add(value=1)
                /system-property=reprise.login.issuer:add(value="%s")
                /system-property=reprise.login.audience:add(value=reprise)
                /system-property=reprise.login.publicKey:add(value="%s")
                """.formatted(Tokens.ISSUER, TOKENS.publicKey()));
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
            assertThat(List.of(signIn(credentials), as("tILL", PASSWORD).get("health")))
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
    void tokenInLowerCaseDoesNotEnableADisabledUser() throws Exception {
        String token = TOKENS.token("jsmith", "reprise-client");

        assertThat(anonymous()
                        .post("rest/v1/default/TOPIC/open", "x", "Authorization", "Bearer " + token)
                        .status())
                .isEqualTo(403);
        assertThat(broker.listenersThatPublish("token", token, "open")).isEmpty();
    }

    @Test
    void tokenForDefaultIsAnOrdinaryUser() throws Exception {
        Installation.client().createQueue("private", Map.of("permission", "no-access", "owner", "default"));
        String token = TOKENS.token("default", "reprise-client");

        assertThat(anonymous()
                        .json(
                                "POST",
                                "rest/v1/default/QUEUE/private/consumers",
                                "{}",
                                "Authorization",
                                "Bearer " + token)
                        .status())
                .isEqualTo(403);
        for (String protocol : List.of("amqp", "core")) {
            try (Connection connection = broker.connect(protocol, "token", token)) {
                Session session = connection.createSession();
                assertThatThrownBy(() -> session.createConsumer(session.createQueue("private")))
                        .isInstanceOf(JMSSecurityException.class);
            }
        }
        assertThat(broker.listenersThatPublish("token", token, "open")).hasSize(3);
    }

    @Test
    void directoryIsNotAskedForEverySend() throws IOException {
        long before = directory.operations();

        for (int send = 0; send < 100; send++) {
            assertThat(publish("TILl", "open")).isEqualTo(200);
        }

        assertThat(directory.operations() - before).isBetween(1L, 99L);
        assertThat(as("TILl", "wrong").get("health").status()).isEqualTo(401);
    }

    /** There are more logins than WildFly has HTTP workers, and the directory's time-out is longer than the test. */
    @Test
    void directoryThatIsFrozenStopsOnlyItsOwnLogins() {
        assertThat(publish("bob", "open")).isEqualTo(200);
        List<CompletableFuture<Integer>> logins;
        directory.process().pause();
        try {
            logins = startLogins();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> logins.stream()
                                    .filter(login -> login.getNow(0) == 503)
                                    .count()
                            > logins.size() / 2);

            assertThat(LoginServer.otherApplication().text()).isEqualTo("the login form");
            assertThat(publish("bob", "open")).isEqualTo(200);
        } finally {
            directory.process().resume();
        }
        assertThat(logins).map(CompletableFuture::join).containsOnly(200, 503);
        assertThat(startLogins()).map(CompletableFuture::join).containsOnly(200);
    }

    private static List<CompletableFuture<Integer>> startLogins() {
        return IntStream.range(0, 32 * Runtime.getRuntime().availableProcessors())
                .mapToObj(number -> CompletableFuture.supplyAsync(
                        () -> number % 2 == 0
                                ? publish("tIlL", "open")
                                : signIn("{'username':'tIlL','password':'secret'}")
                                        .status(),
                        task -> new Thread(task).start()))
                .toList();
    }

    @Test
    void installerStoresNothingOfTheDirectorysAdministrator() {
        assertThat(broker.installAgain("dora")).contains("a message was stored");
        assertThat(LOCAL_USERS).content().doesNotContain("dora");
    }

    @Test
    @Order(Integer.MAX_VALUE - 2)
    void outageBehindAFailoverRealmEndsNoSession() throws IOException {
        broker.configure("""
                /subsystem=elytron/failover-realm=guarded:add(delegate-realm=company, failover-realm=ApplicationRealm)
                /subsystem=elytron/distributed-realm=all:write-attribute(name=realms, value=[ApplicationRealm, guarded])
                /system-property=reprise.login.cacheSeconds:add(value=1)
                reload
                """);
        broker.awaitReady("dora");
        String credentials = "{'username':'till','password':'secret'}";
        ApiResponse session = signIn(credentials);
        directory.close();
        try {
            await().until(() -> Files.readString(LoginServer.log())
                    .matches("(?s).*Open logins continue unchecked[^\n]*\\[company].*"));

            assertThat(publish(session, "open")).isEqualTo(200);
            assertThat(signIn(credentials).status()).isEqualTo(503);
            assertThat(publish("TiLL", "open")).isEqualTo(503);
            assertThat(as("bob", "wrong").get("health").status()).isEqualTo(401);
        } finally {
            directory.start();
        }
        await().until(() -> signIn(credentials).status() == 200);
        assertThat(publish(session, "open")).isEqualTo(200);
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void withTheManualsSetUpEverySpellingAndAliasIsTheSameUser() throws Exception {
        broker.configure(
                "/subsystem=elytron/security-domain=ApplicationDomain:write-attribute(name=default-realm, value=ApplicationRealm)\n"
                        + commandsOfTheManual());
        broker.awaitReady("dora");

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

    @Test
    @Order(Integer.MAX_VALUE)
    void addressRuleAndAuditLogSeeTheClientBehindTheManualsProxy(@TempDir Path folder) throws Exception {
        broker.configure(ManualPage.named("security.md").code("text", "trustedProxies"));
        broker.awaitReady("dora");
        assertThat(as("dora", Installation.PASSWORD)
                        .json(
                                "POST",
                                "SEMP/v2/config/msgVpns/default/aclProfiles/tills/clientConnectExceptions",
                                "{'clientConnectExceptionAddress':'127.0.0.7/32'}")
                        .status())
                .isEqualTo(200);
        String curl =
                "curl -sk --noproxy '*' -u till:secret -w 'status %{http_code}' -H 'X-Forwarded-For: 127.0.0.9' -H Content-Type:application/json -d {} --interface ";
        String topic = "/rest/v1/default/TOPIC/open";
        PageShell shell = new PageShell(folder);
        try (HttpProxies proxies = new HttpProxies(folder, ShippedServer.HTTP_URI)) {
            assertThat(shell.run(curl + "127.0.0.8 " + proxies.manualUrl() + topic))
                    .contains("status 200");
            for (String url : List.of(proxies.manualUrl(), ShippedServer.HTTP_URI + "/reprise")) {
                assertThat(shell.run(curl + "127.0.0.7 " + url + topic)).contains("from 127.0.0.7", "status 403");
            }
            shell.run(curl + "127.0.0.8 " + proxies.manualUrl() + "/" + Api.QUEUES);
        }
        assertThat(LoginServer.log()).content().contains("user till from 127.0.0.8: POST");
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
