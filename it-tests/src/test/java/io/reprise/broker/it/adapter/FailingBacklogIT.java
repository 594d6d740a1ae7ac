package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.suite.SuiteUsers;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every third message of a backlog keeps failing, under the production defaults. {@code -Dreprise.test.backlog} sets its size. */
@Tag("system")
@Timeout(1_800)
class FailingBacklogIT {
    private static final int MESSAGES =
            Integer.getInteger("reprise.test.backlog", Campaign.isLongForm() ? 300_000 : 9_000);
    private static final int GOOD = MESSAGES / 3 * 2;
    private static final long MAX_DELIVERIES = MESSAGES * 3L / 2;
    private static final long MAX_LOG_BYTES = 200_000 + 30L * MESSAGES;
    private static final ApplicationUser USER = SuiteUsers.SUITE;

    private static RunningBroker broker;
    private static ActiveMQConnectionFactory factory;

    private final AtomicLong deliveries = new AtomicLong();
    private long logBytesBefore;

    @BeforeAll
    static void start() {
        broker = RunningBroker.alone(
                "failing-backlog",
                Map.of(
                        "reprise.maxSequentialDeliveryFailures",
                        "5",
                        "reprise.failurePauseInterval",
                        "PT1S",
                        "reprise.outageExceptions",
                        "java.net.SocketException"));
        Cli.at(broker.server().httpUri(), USER.name(), USER.password())
                .run("defaults set --production")
                .ok();
        factory = new ActiveMQConnectionFactory(
                "tcp://127.0.0.1:" + broker.server().httpUri().getPort()
                        + "?httpUpgradeEnabled=true&httpUpgradeEndpoint=http-acceptor&consumerWindowSize=1024",
                USER.name(),
                USER.password());
    }

    @AfterAll
    static void stop() {
        factory.close();
        broker.close();
    }

    @Test
    void aBeanFinishesTheGoodMessages() throws IOException {
        fill("bean");

        broker.server()
                .management()
                .deploy(ShrinkWrap.create(WebArchive.class, "backlog.war").addClass(BacklogBean.class));

        try {
            assertFinishes("bean", () -> MESSAGES + broker.client().statistic("bean", "redeliveredMsgs"));
        } finally {
            broker.server().management().undeploy("backlog.war");
        }
        assertThat(broker.server().log())
                .content()
                .contains("IllegalArgumentException: Unknown product", "IllegalStateException: Duplicate entry");
    }

    @Test
    void anHttpConsumerFinishesTheGoodMessages() throws IOException {
        fill("http");
        Api api = Api.at(broker.server().httpUri(), USER);
        String consumers = "rest/v1/default/QUEUE/http/consumers";
        String consumer =
                consumers + "/" + api.json("POST", consumers, "{}").json().getString("consumerId");

        for (int good = 0; good < GOOD && deliveries.get() <= MAX_DELIVERIES; ) {
            List<JsonObject> messages = api.json("POST", consumer + "/messages", "{\"max\":250}")
                    .json()
                    .getJsonArray("messages")
                    .getValuesAs(JsonObject.class);
            Map<String, List<String>> tokens = messages.stream()
                    .collect(Collectors.groupingBy(
                            message -> message.getString("body").equals("good") ? "accept" : "fail",
                            Collectors.mapping(message -> message.getString("token"), Collectors.toList())));
            api.json(
                    "POST",
                    consumer + "/settlements",
                    Json.createObjectBuilder(tokens).build().toString());
            deliveries.addAndGet(messages.size());
            good += tokens.getOrDefault("accept", List.of()).size();
        }

        assertFinishes("http", deliveries::get);
    }

    @Test
    void aCoreClientFinishesTheGoodMessages() throws IOException, JMSException {
        fill("core");

        try (Connection connection = factory.createConnection()) {
            for (int i = 0; i < 8; i++) {
                listen(connection.createSession(Session.SESSION_TRANSACTED));
            }
            connection.start();

            assertFinishes("core", deliveries::get);
        }
    }

    private void listen(Session session) throws JMSException {
        session.createConsumer(session.createQueue("core")).setMessageListener(message -> {
            try {
                deliveries.incrementAndGet();
                if (message.getBody(String.class).equals("good")) {
                    session.commit();
                } else {
                    session.rollback();
                }
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private void fill(String name) throws IOException {
        broker.client().createQueue(name, Map.of("accessType", "non-exclusive", "permission", "consume"));
        try (JMSContext jms = factory.createContext(Session.SESSION_TRANSACTED)) {
            Queue queue = jms.createQueue(name);
            for (int i = 0; i < MESSAGES; i++) {
                String bad = i % 30 == 0 ? "bad flush" : "bad";
                jms.createProducer().send(queue, i % 3 == 0 ? bad : "good");
                if (i % 250 == 0) {
                    jms.commit();
                }
            }
            jms.commit();
        }
        logBytesBefore = Files.size(broker.server().log());
    }

    private void assertFinishes(String queue, LongSupplier delivered) throws IOException {
        LongSupplier good = () -> broker.client().statistic(queue, "acknowledgedMsgs");
        await().forever().until(() -> good.getAsLong() >= GOOD || delivered.getAsLong() > MAX_DELIVERIES);
        long total = delivered.getAsLong();
        long logBytes = Files.size(broker.server().log()) - logBytesBefore;
        System.out.printf(
                "%s: %d good messages in %d deliveries, with %d bytes of log%n",
                queue, good.getAsLong(), total, logBytes);

        assertThat(good.getAsLong()).isEqualTo(GOOD);
        assertThat(total).isLessThanOrEqualTo(MAX_DELIVERIES);
        assertThat(logBytes).isLessThan(MAX_LOG_BYTES);
        assertThat(broker.client().depth(queue)).isEqualTo(MESSAGES - GOOD);
    }
}
