package io.reprise.broker.web.management.message;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import io.reprise.broker.web.semp.SempCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FindingMessagesTest {

    private static final String VPN = "SEMP/v2/monitor/msgVpns/default/";
    private static final String CONFIG = "SEMP/v2/config/msgVpns/default";
    private static final String QUEUE = "queues/orders/msgs";
    private static final String LOG = "replayLogs/all/msgs";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void publish() {
        server.as("admin").json("PATCH", CONFIG, "{'maxMsgHistoryUsage':1}");
        server.engine().createEndpoint(EndpointKind.QUEUE, "orders", "t");
        server.vpn()
                .createReplayLog(
                        "all", ReplayLogSettings.DEFAULTS.with(Map.of("ingressEnabled", true, "maxSpoolUsage", 1)));
        String[] ids = {"order-1", "order-2", null, "o'r%d_!,*", "order-1"};
        for (int n = 1; n <= ids.length; n++) {
            server.engine()
                    .publish(Message.to(TopicName.of("t"))
                            .correlationId(ids[n - 1])
                            .messageId("m" + n)
                            .property("n", n)
                            .build());
        }
    }

    /** Follows the cursor one match at a time. The parameters alternate between name and value. */
    private List<Long> find(String collection, String... parameters) {
        StringBuilder query = new StringBuilder("count=1");
        for (int i = 0; i < parameters.length; i += 2) {
            query.append('&').append(parameters[i]).append('=').append(SempCall.encode(parameters[i + 1]));
        }
        List<Long> found = new ArrayList<>();
        for (String next = query.toString(); !next.isEmpty(); ) {
            TestResponse page = server.as("browser").get(VPN + collection + "?" + next);
            assertThat(page.status()).as(page.text()).isEqualTo(200);
            assertThat(page.meta()).doesNotContainKey("count");
            page.column("msgId").forEach(id -> found.add(Long.valueOf(id)));
            next = page.nextPage();
        }
        return found;
    }

    @ParameterizedTest
    @ValueSource(strings = {QUEUE, LOG})
    void searchesByIdsAndSelector(String collection) {
        assertThat(find(collection, "where", "correlationId==order-1")).containsExactly(1L, 5L);
        assertThat(find(collection, "where", "correlationId==order*")).containsExactly(1L, 2L, 5L);
        assertThat(find(collection, "where", "correlationId!=order-1")).containsExactly(2L, 3L, 4L);
        assertThat(find(collection, "where", "correlationId==")).containsExactly(3L);
        assertThat(find(collection, "where", "correlationId!=")).containsExactly(1L, 2L, 4L, 5L);
        assertThat(find(collection, "where", "correlationId==o'r%d_!\\,\\*")).containsExactly(4L);
        assertThat(find(collection, "where", "correlationId==order_1")).isEmpty();
        assertThat(find(collection, "where", "messageId==m2")).containsExactly(2L);
        assertThat(find(collection, "selector", "n = 2 OR n = 5", "where", "correlationId==order-1"))
                .containsExactly(5L);
        assertThat(find(collection, "timeLimit", "20", "where", "msgId>3")).containsExactly(4L, 5L);
    }

    @ParameterizedTest
    @ValueSource(strings = {QUEUE, LOG})
    void aMessageIdMatchesWithOrWithoutItsPrefix(String collection) {
        server.engine().publish(Message.to(TopicName.of("t")).messageId("ID:m2").build());
        server.engine().publish(Message.to(TopicName.of("t")).build());

        assertThat(find(collection, "where", "messageId==ID:m2")).containsExactly(2L, 6L);
        assertThat(find(collection, "where", "messageId==m2")).containsExactly(2L, 6L);
        assertThat(find(collection, "where", "messageId!=ID:m2")).containsExactly(1L, 3L, 4L, 5L, 7L);
        assertThat(find(collection, "where", "messageId==ID:*")).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(find(collection, "where", "messageId==")).containsExactly(7L);
    }

    @Test
    void searchesTheLogBackwardsAndDeadLettersByTheirSource() {
        server.vpn().messages(EndpointKind.QUEUE, "orders").deadLetter("n = 2");

        assertThat(find(LOG, "order", "desc", "selector", "n <> 3")).containsExactly(5L, 4L, 2L, 1L);
        assertThat(find(
                        "queues/%23DEAD_MSG_QUEUE/msgs",
                        "selector", "JMS_Reprise_DeathQueue = 'orders'", "where", "correlationId==order-2"))
                .containsExactly(6L);
    }

    @Test
    void aSearchThatRunsOutOfTimeSaysSoAndContinuesFromItsCursor() {
        server.engine().advanceAtEachReading(Duration.ofSeconds(1));
        TestResponse first = server.as("browser").get(VPN + QUEUE + "?timeLimit=2000ms&where=messageId%3D%3Dm5");
        server.engine().advanceAtEachReading(Duration.ZERO);

        assertThat(first.column("msgId")).isEmpty();
        assertThat(first.meta().getBoolean("timeLimitReached")).isTrue();
        assertThat(server.as("browser")
                        .get(VPN + QUEUE + "?" + first.nextPage())
                        .column("msgId"))
                .containsExactly("5");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                QUEUE + "?selector=n%20%3D",
                LOG + "?where=correlationId%3Ea",
                LOG + "?timeLimit=26",
                LOG + "?timeLimit=1m",
                "msgHistories?id=a&msgId=1",
                "msgHistories?id=",
                "msgHistories?msgId=order-1",
                "routes",
                "routes?topic="
            })
    void refusesAnInvalidQuery(String path) {
        assertThat(server.as("browser").get(VPN + path).status()).isEqualTo(400);
    }

    @Test
    void listsHistoriesNewestFirst() {
        assertThat(find("msgHistories", "correlationId", "order-1")).containsExactly(5L, 1L);
        assertThat(find("msgHistories", "id", "m2")).containsExactly(2L);
        assertThat(find("msgHistories", "id", "4")).containsExactly(4L);
        assertThat(find("msgHistories", "where", "correlationId==order*")).containsExactly(5L, 2L, 1L);
    }

    @Test
    void headersAndExceptionsNeedTheBrowseRole() {
        TestClient client = TestClient.of(server.engine().broker());
        try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, "orders", "shop"))) {
            Delivery delivery = Objects.requireNonNull(receive(flow.openSession(), SOON));
            delivery.recordFailure(new DeliveryFailure("shop.Declined", "card 1234"));
            client.vpn().fail(delivery).await().orThrow();
        }

        assertThat(server.as("browser").get(VPN + "msgHistories?msgId=1").text())
                .contains("order-1", "card 1234");
        for (String query : List.of("?msgId=1", "")) {
            assertThat(server.as("monitor").get(VPN + "msgHistories" + query).text())
                    .contains("Failed on queue 'orders' in attempt 1 by client 'shop'")
                    .doesNotContain("order-1", "m1", "Declined", "card 1234");
        }
        for (String path :
                List.of("msgHistories?id=1", QUEUE + "?selector=n%3D1", QUEUE + "?where=messageId%3D%3Dm1")) {
            assertThat(server.as("operator").get(VPN + path).status()).as(path).isEqualTo(403);
        }
    }

    @Test
    void aFilterWithOuterSpaceIsAcceptedWithAWarningWhereverItAppears() {
        String subscriptions = "queues/orders/subscriptions";

        TestResponse created =
                server.as("admin").json("POST", CONFIG + "/" + subscriptions, "{'subscriptionTopic':'orders/> '}");
        TestResponse plain = server.as("admin").json("PUT", CONFIG + "/" + subscriptions + "/new%20york", "{}");
        TestResponse plan = server.as("admin")
                .json(
                        "PUT",
                        CONFIG + "/definitions?dryRun=true",
                        "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'default','queues':[{'queueName':'new',"
                                + "'subscriptions':[{'subscriptionTopic':' a/b'}]}]}]}");

        assertThat(created.meta().getJsonArray("warnings").getString(0)).contains("Did you mean 'orders/>'?");
        assertThat(plain.meta())
                .containsEntry("responseCode", created.meta().get("responseCode"))
                .doesNotContainKey("warnings");
        assertThat(plan.meta().getJsonArray("warnings").getString(0)).contains("'new'", "Did you mean 'a/b'?");
        assertThat(server.as("monitor")
                        .get(VPN + subscriptions + "?where=warning!%3D")
                        .column("subscriptionTopic"))
                .containsExactly("orders/> ");
        assertThat(server.as("monitor").get(VPN + "routes?topic=orders/eu").column("outcome"))
                .containsExactly("near-miss");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            customer = 42                | Message 6 would match, but customer is a string, not a number.
            customer BETWEEN 40 AND 50   | customer is a string
            n IN ('2', '9')              | Message 2 would match, but n is a number, not a string.
            customer = 42 AND vip = TRUE | customer is a string, not a number, and vip is a string, not a boolean.
            customer = 43                | ""
            customer = 42 AND n = 1      | ""
            NOT (customer = '42')        | ""
            """)
    void aSearchMentionsAMatchOfAnotherType(String selector, String warning) {
        server.engine()
                .publish(Message.to(TopicName.of("t"))
                        .property("customer", "42")
                        .property("vip", "true")
                        .build());

        for (String collection : List.of(QUEUE, LOG)) {
            TestResponse page = server.as("browser").get(VPN + collection + "?selector=" + SempCall.encode(selector));
            assertThat(page.column("msgId")).isEmpty();
            assertThat(page.meta().containsKey("warnings")).isEqualTo(!warning.isEmpty());
            assertThat(page.text()).contains(warning);
        }
    }
}
