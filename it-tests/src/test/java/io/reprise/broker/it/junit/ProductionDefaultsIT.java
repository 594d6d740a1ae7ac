package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.fixture.SpringLibraries;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.RepriseClient;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Takes a bean, a Spring listener and core clients through an outage on the kit's server, whose clock a test can advance. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before the test
class ProductionDefaultsIT {
    private static final List<String> DECLARED = List.of("bean", "spring", "core");
    private static final List<String> MAILS = List.of("1", "2", "3", "4", "5", "6", "7", "8");
    private static final String DEAD = "#DEAD_MSG_QUEUE";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final List<String> seenInOrder = new CopyOnWriteArrayList<>();
    private volatile boolean serviceUp;
    private WildFlyServer server;
    private TestEnvironment environment;
    private RepriseClient client;
    private Cli cli;

    @BeforeAll
    void start() {
        ApplicationUser user = ApplicationUser.withGeneratedPassword("suite", "reprise-admin", "reprise-client");
        environment = ServerEnvironment.start(user, booted -> server = booted);
        client = new RepriseClient(server.httpUri(), user.name(), user.password());
        cli = Cli.at(server.httpUri().resolve("/reprise"), user.name(), user.password());
    }

    @AfterEach
    void undeploy() {
        server.management().undeploy("mail.war");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @Test
    void anOutageOfAnHourDeadLettersEveryMessageWithoutTheDefaultsAndNoneWithThem() throws JMSException {
        failWithoutDefaults();
        setProductionDefaults();

        try (Connection core = startConsumers()) {
            MAILS.forEach(mail -> client.sendToQueue("ordered", mail));
            listen(core, "ordered", seenInOrder);
            for (int minute = 0; minute < 60; minute++) {
                awaitDelayed();
                environment.driver().advance(Duration.ofMinutes(1));
            }
            awaitDelayed();
            DECLARED.forEach(queue ->
                    assertThat(client.statistic(queue, "redeliveredMsgs")).isGreaterThan(15L * MAILS.size()));
            assertThat(cli.run("queue show spring").ok()).contains("consumer-failing");
            assertThat(cli.run("queue show ordered").ok()).contains("blocked", "7 waiting behind it");

            setProperty(Mailer.SERVICE_UP, "true");
            serviceUp = true;
            environment.driver().advance(Duration.ofMinutes(5));

            for (String queue : List.of("bean", "spring", "core", "ordered")) {
                client.awaitDrained(queue, TIMEOUT);
                assertThat(client.statistic(queue, "acknowledgedMsgs"))
                        .as(queue)
                        .isEqualTo(MAILS.size());
            }
        }
        assertThat(client.depth(DEAD)).isZero();
        assertThat(seenInOrder).isSorted().containsAll(MAILS);
    }

    @Test
    void misspelledOutageSettingsGiveAdvice() {
        Map<String, String> mistakes =
                Map.of("reprise.failurePauseIntervall", "1s", "reprise.outageExceptions", "java.io.SocketException");
        assertThat(cli.run("status").out()).doesNotContain("unknown-");
        mistakes.forEach(this::setProperty);
        try {
            deploy();

            assertThat(cli.run("status").out())
                    .contains(
                            "Did you mean 'reprise.failurePauseInterval'?", "Did you mean 'java.net.SocketException'?");
        } finally {
            mistakes.keySet()
                    .forEach(name -> server.management()
                            .call(Operations.createRemoveOperation(Operations.createAddress("system-property", name))));
        }
    }

    private void failWithoutDefaults() throws JMSException {
        Connection core = startConsumers();
        try (core) {
            await().atMost(TIMEOUT).until(() -> client.depth(DEAD) == (long) DECLARED.size() * MAILS.size());
        }
        assertThat(cli.run("dead list bean").ok()).contains("The mail server is down");
        for (String queue : List.of("spring", "core")) {
            assertThat(cli.run("dead list", queue).ok()).containsPattern("Client '.+' had its transaction rolled back");
        }
        server.management().undeploy("mail.war");
        client.purge(DEAD);
        DECLARED.forEach(client::deleteQueue);
    }

    private void setProductionDefaults() {
        cli.run("queue create ordered --set permission=consume").ok();
        cli.run("queue create own --set maxRedelivery=3").ok();

        Cli.Result set = cli.run("defaults set --production");
        assertThat(set.ok()).contains("up to 40 times in 2h 8m, with delays from 1s to 4m.");
        assertThat(set.err()).contains("Add --existing");

        assertThat(cli.run("defaults set --existing").err())
                .contains("Changed queue ordered. It has no delivery limit", "own. Its delivery limit stays 3.");
        assertThat(client.statistic("ordered", "maxRedelivery")).isZero();
        assertThat(cli.run("defaults set --production").err()).isEmpty();
        assertThat(client.statistic("own", "maxRedelivery")).isEqualTo(3);
        assertThat(cli.run("defaults clear").ok()).contains("has no retry defaults");
        assertThat(cli.run("defaults set --max-deliveries 40 --first-delay 1s --max-delay 4m")
                        .ok())
                .isEqualTo(set.out())
                .isEqualTo(cli.run("defaults show").ok());
    }

    private void deploy() {
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "mail.war")
                        .addClasses(MailConsumers.class, Mailer.class)
                        .addAsLibraries(SpringLibraries.files()));
        await().atMost(TIMEOUT).until(() -> DECLARED.stream().allMatch(client::hasQueue));
    }

    private Connection startConsumers() throws JMSException {
        deploy();
        DECLARED.forEach(queue -> MAILS.forEach(mail -> client.sendToQueue(queue, mail)));
        Connection core = ((ConnectionFactory) environment.factory().get()).createConnection();
        listen(core, "core", new ArrayList<>());
        core.start();
        return core;
    }

    private void listen(Connection core, String queue, List<String> seen) throws JMSException {
        Session session = core.createSession(Session.SESSION_TRANSACTED);
        session.createConsumer(session.createQueue(queue)).setMessageListener(message -> {
            try {
                seen.add(message.getBody(String.class));
                if (serviceUp) {
                    session.commit();
                } else {
                    session.rollback();
                }
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private void awaitDelayed() {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> assertThat(List.of("bean", "spring", "core", "ordered"))
                        .map(queue -> client.statistic(queue, "delayedMsgCount"))
                        .containsExactly(8L, 8L, 8L, 1L));
    }

    private void setProperty(String name, String value) {
        var add = Operations.createAddOperation(Operations.createAddress("system-property", name));
        add.get("value").set(value);
        server.management().call(add);
    }
}
