package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.reprise.broker.it.adapter.probe.AccessServlet;
import io.reprise.broker.it.adapter.probe.GuardedBean;
import io.reprise.broker.it.adapter.probe.WrongPasswordBean;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the access rules for a bean, an application and HTTP, with users from the server's security realm. */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class AccessIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String AS_SHOPPER = "&user=" + GuardedBean.USER + "&password=" + GuardedBean.PASSWORD;

    private static final RepriseClient admin = SharedBroker.client();
    private static final RepriseClient shopper = SharedBroker.client(GuardedBean.USER);
    private static final ProbeApplication application = ProbeApplication.shared("access");
    private static final ProbeApplication beans = ProbeApplication.shared("guarded");
    private static ServerLog log;

    @Deployment(testable = false)
    static WebArchive archive() {
        return application.archive(AccessServlet.class);
    }

    @BeforeAll
    static void restrictTheUser() {
        log = ServerLog.fromNow();
        admin.createQueue("it.guarded", Map.of("owner", GuardedBean.USER));
        admin.createQueue("it.closed", Map.of());
        admin.createQueue("it.all", Map.of());
        admin.subscribe("it.all", "it/>");
        admin.configure("POST", "aclProfiles", Map.of("aclProfileName", "it", "clientConnectDefaultAction", "allow"));
        admin.configure(
                "POST", "aclProfiles/it/publishTopicExceptions", Map.of("publishTopicException", "it/allowed/>"));
        admin.configure(
                "POST",
                "clientUsernames",
                Map.of("clientUsername", GuardedBean.USER, "aclProfileName", "it", "enabled", true));
        beans.deploy(GuardedBean.class, WrongPasswordBean.class);
    }

    @AfterAll
    static void undeployBeans() {
        beans.undeploy();
    }

    private String runCommand(String command) {
        return application.get("access?do=" + command);
    }

    @Test
    void beanConsumesFromAQueueThatItsUserOwns() {
        admin.sendToQueue("it.guarded", "for the owner");

        assertThat(beans.awaitRecorded("GuardedBean", 1)).hasSize(1);
    }

    @Test
    void beanWithAWrongPasswordStopsRetryingAndLogsTheUser() {
        Awaitility.await()
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> log.containing("WrongPasswordBean").stream().anyMatch(line -> line.contains("gives up")));

        assertThat(log.containing("WrongPasswordBean"))
                .anyMatch(line -> line.contains("connecting as user '" + GuardedBean.USER + "'"))
                .noneMatch(line -> line.contains("guessed"));
        assertThat(beans.recorded(line -> line.startsWith("WrongPasswordBean"))).isEmpty();
    }

    @Test
    void applicationIsRestrictedByTheRulesOfItsUser() {
        assertThat(runCommand("send&topic=it/allowed/1" + AS_SHOPPER)).isEqualTo("sent");
        assertThat(runCommand("send&topic=it/other" + AS_SHOPPER))
                .startsWith("JMSSecurityRuntimeException")
                .contains("'shopper'", "it/other");
        assertThat(runCommand("receive&queue=it.closed" + AS_SHOPPER))
                .startsWith("JMSSecurityRuntimeException")
                .contains("queue 'it.closed'", "permission no-access");
    }

    @Test
    void forbiddenSendInAJtaTransactionFailsImmediately() {
        long before = admin.depth("it.all");

        assertThat(runCommand("send-in-transaction&topic=it/other" + AS_SHOPPER))
                .startsWith("JMSSecurityRuntimeException")
                .contains("it/other");
        assertThat(admin.depth("it.all")).isEqualTo(before);
        assertThat(runCommand("send-in-transaction&topic=it/allowed/2" + AS_SHOPPER))
                .isEqualTo("sent");
        assertThat(admin.depth("it.all")).isEqualTo(before + 1);
    }

    @Test
    void applicationWithoutCredentialsIsUnrestricted() {
        admin.sendToQueue("it.closed", "for anybody in the server");

        assertThat(runCommand("receive&queue=it.closed")).isEqualTo("for anybody in the server");
        assertThat(runCommand("send&topic=it/other")).isEqualTo("sent");
    }

    @Test
    void wrongCredentialsOrMissingClientRoleAreRejected() {
        for (Map.Entry<String, String> login : List.of(
                Map.entry(GuardedBean.USER, "wrong"),
                Map.entry(GuardedBean.USER, ""),
                Map.entry("stranger", GuardedBean.PASSWORD),
                Map.entry("stranger", ""),
                Map.entry("guest", SuiteUsers.password("guest")))) {
            String credentials = "&user=" + login.getKey() + "&password=" + login.getValue();

            assertThat(runCommand("send&topic=it/allowed/1" + credentials))
                    .startsWith("JMSSecurityRuntimeException")
                    .contains("connecting as user '" + login.getKey() + "'");
            assertThat(runCommand("send&topic=it/allowed/1" + AS_SHOPPER)).isEqualTo("sent");
        }
    }

    @Test
    void pooledConnectionIsNotReusedForAnotherUser() {
        for (int i = 0; i < 3; i++) {
            assertThat(runCommand("send&topic=it/other")).isEqualTo("sent");
            assertThat(runCommand("send&topic=it/other" + AS_SHOPPER)).startsWith("JMSSecurityRuntimeException");
        }
    }

    @Test
    void sameRulesApplyOverHttp() {
        shopper.publish("it/allowed/3", "x");

        assertThat(catchThrowable(() -> shopper.publish("it/other", "x")))
                .hasMessageContaining("403")
                .hasMessageContaining("'shopper'")
                .hasMessageContaining("it/other");
    }
}
