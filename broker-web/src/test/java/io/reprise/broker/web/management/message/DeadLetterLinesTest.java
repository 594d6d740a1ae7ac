package io.reprise.broker.web.management.message;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The requests go to a node that does not own the VPN. */
class DeadLetterLinesTest {
    private static final String DEAD = "msgVpns/default/queues/%23DEAD_MSG_QUEUE/";
    private static final String TARIFF = "com.shop.Tariffs.find(Tariffs.java:31)";
    private static final DeliveryFailure DIVISION = new DeliveryFailure(
            "java.lang.ArithmeticException", "/ by zero", "com.shop.Tariffs.share(Tariffs.java:50)", List.of(), 0, "");

    @AutoClose
    private final InMemoryCluster cluster = InMemoryCluster.start(2);

    @RegisterExtension
    final HttpServer server =
            new HttpServer(new TestEngine(cluster, cluster.node(0).owns("default") ? 1 : 0));

    @BeforeEach
    void createQueue() {
        cluster.owner("default")
                .administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "q",
                        TestVpn.queue().with(Map.of("maxRedelivery", 1)),
                        TestVpn.filters("t"));
    }

    @Test
    void noNumberOfTextsHidesALine() {
        fail(names(0, 1_050, TARIFF));
        fail(List.of(DIVISION));
        fail(names(1_050, 1_100, TARIFF));
        fail(names(1_070, 1_071, TARIFF));

        TestResponse answer = get("admin", "deadLetterLines?where=deathEndpointName==q");

        assertThat(answer.column("msgCount")).containsExactly("1101", "1");
        assertThat(answer.column("otherTextCount")).containsExactly("1095", "0");
        assertThat(answer.column("thrownAt")).containsExactly(TARIFF, DIVISION.frames());
        assertThat(answer.meta()).doesNotContainKey("warnings");
        List<JsonObject> texts = textsOfFirst(answer);
        assertThat(texts).extracting(text -> text.getInt("msgCount")).containsExactly(2, 1, 1, 1, 1);
        assertThat(texts.get(0).getString("cause")).endsWith("No tariff for customer baha");
        assertThat(get("admin", "msgs?count=1&order=desc").column("deadLetterGroupId"))
                .containsExactly(texts.get(0).getString("groupId"));

        assertThat(act("retryMsgs", texts.get(0).getString("groupId")).getInt("retriedMsgCount"))
                .isEqualTo(2);
        assertThat(act("deleteMsgs", answer.column("groupId").get(0)).getInt("deletedMsgCount"))
                .isEqualTo(1_099);
        assertThat(get("admin", "deadLetterLines").column("cause")).containsExactly(DIVISION.summary());
    }

    @Test
    void textsWithoutAStackTraceAreOneLineForEachClass() {
        fail(names(0, 7, ""));
        fail(List.of(new DeliveryFailure("java.lang.ArithmeticException", "")));

        TestResponse answer = get("admin", "deadLetterLines");

        assertThat(answer.column("msgCount")).containsExactly("7", "1");
        String id = answer.column("groupId").get(0);
        assertThat(act("deleteMsgs", id).getInt("deletedMsgCount")).isEqualTo(7);
    }

    @Test
    void aDeadLetterThatFailsAgainOnItsQueueKeepsItsLine() {
        fail(List.of(DIVISION));
        fail(names(0, 1_000, TARIFF));
        fail(names(0, 1_000, TARIFF));
        try (ConsumerFlow flow =
                cluster.owner("default").bind(new BindRequest(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE", "audit"))) {
            ConsumerSession session = flow.openSession();
            Delivery delivery = TestVpn.next(session);
            delivery.recordFailure(new DeliveryFailure("java.io.IOException", "The archive is full"));
            session.apply(delivery, DeliveryAction.FAIL);
            soon().until(() -> get("admin", "msgs?count=1").text().contains("The archive is full"));
        }

        TestResponse answer = get("admin", "deadLetterLines");

        assertThat(answer.column("msgCount")).containsExactly("2000", "1");
        assertThat(answer.column("thrownAt")).containsExactly(TARIFF, DIVISION.frames());
    }

    @Test
    void aMonitorSeesCountsButNoText() {
        fail(names(0, 2, TARIFF));

        TestResponse answer = get("monitor", "deadLetterLines");

        assertThat(textsOfFirst(answer)).hasSize(2);
        assertThat(answer.text()).doesNotContain("customer", "Tariffs", "IllegalState");
    }

    private static List<DeliveryFailure> names(int from, int to, String frames) {
        return IntStream.range(from, to)
                .mapToObj(number -> Integer.toString(number)
                        .chars()
                        .mapToObj(digit -> Character.toString(digit - '0' + 'a'))
                        .collect(Collectors.joining()))
                .map(name -> new DeliveryFailure(
                        "java.lang.IllegalStateException", "No tariff for customer " + name, frames, List.of(), 0, ""))
                .toList();
    }

    private void fail(List<DeliveryFailure> failures) {
        TestClient client = cluster.owner("default");
        EndpointMessages dead = server.vpn().messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE");
        long expected = dead.count() + failures.size();
        try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, "q", "bean"))) {
            ConsumerSession session = flow.openSession();
            for (DeliveryFailure failure : failures) {
                client.vpn()
                        .commit(WorkUnit.publishing(TestVpn.message("t", "x")))
                        .orThrow();
                Delivery delivery = TestVpn.next(session);
                delivery.recordFailure(failure);
                session.apply(delivery, DeliveryAction.FAIL);
            }
            soon().until(() -> dead.count() == expected);
        }
    }

    private static List<JsonObject> textsOfFirst(TestResponse answer) {
        return answer.json()
                .getJsonArray("data")
                .getJsonObject(0)
                .getJsonArray("texts")
                .getValuesAs(JsonObject.class);
    }

    private TestResponse get(String user, String path) {
        return server.as(user).get("SEMP/v2/monitor/" + DEAD + path);
    }

    private JsonObject act(String action, String groupId) {
        return server.as("operator")
                .json("PUT", "SEMP/v2/action/" + DEAD + action, "{'groupId':'" + groupId + "'}")
                .data();
    }
}
