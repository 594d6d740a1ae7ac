package io.reprise.broker.web.management.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.net.URLEncoder;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A list reads only what it filters by or shows, and that changes no result. */
class EndpointListingTest {
    private static final String QUEUES = "SEMP/v2/monitor/msgVpns/default/queues?";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @ParameterizedTest
    @CsvSource({"monitor, false", "monitor, true", "config, false", "config, true"})
    void eachAttributeHasTheSameValueAloneAsInTheWholeRow(String api, boolean atRoot) {
        server.engine().createEndpoint(EndpointKind.QUEUE, "orders", "orders/>");
        server.engine().publish(Message.to(TopicName.of("orders/eu")).build());
        server.as("admin").json("PUT", "SEMP/v2/action/msgVpns/default/queues/orders/deleteMsgs", "{}");
        server.engine().publish(Message.to(TopicName.of("orders/us")).build());
        HttpCalls client = atRoot ? server.as("admin").atServerRoot() : server.as("admin");
        String list = "SEMP/v2/" + api + "/msgVpns/default/queues?where=queueName==orders";
        TestResponse whole = client.get(list);
        JsonObject row = whole.json().getJsonArray("data").getJsonObject(0);

        row.forEach((name, value) -> {
            String text = value instanceof JsonString string ? string.getString() : value.toString();
            String operand = URLEncoder.encode(text.replaceAll("[,*\\\\]", "\\\\$0"), UTF_8);
            String comparison = value instanceof JsonObject ? "" : "," + name + "==" + operand;
            TestResponse alone = client.get(list + comparison + "&select=" + name);

            assertThat(alone.column(name)).as(name).containsExactly(text);
            assertThat(alone.meta().getInt("count")).as(name).isOne();
            assertThat(alone.json().get("links")).isEqualTo(whole.json().get("links"));
        });
    }

    @Test
    void theSizesOfCollectionsCanBeFilteredAndSelectedAlone() {
        server.engine().createEndpoint(EndpointKind.QUEUE, "orders", "orders/>");
        server.engine().publish(Message.to(TopicName.of("orders/eu")).build());

        TestResponse page =
                server.as("monitor").get(QUEUES + "where=subscriptions.count==1&select=msgs.count,txFlows.count");

        assertThat(page.json().get("collections")).hasToString("[{\"msgs\":{\"count\":1},\"txFlows\":{\"count\":0}}]");
    }

    @ParameterizedTest
    @CsvSource({"where=queueName==q7", "where=condition!=ok", "where=condition!=ok&search=q"})
    void onlyTheMatchesAreReadInFull(String query) {
        createQueues(20);
        server.engine().publish(Message.to(TopicName.queueTopic("q7")).build());

        assertThat(server.as("monitor").get(QUEUES + query).column("queueName")).containsExactly("q7");

        assertThat(server.spy().calls(VpnEndpoints.class, "endpointStatistics")).hasSize(1);
        assertThat(server.spy().calls(Replay.class, "status")).hasSize(2);
    }

    @Test
    @Tag("bench")
    void aFilteredPageCostsLessThanAQuarterOfReadingAllPages() {
        createQueues(5_000);
        long allNanos = Long.MAX_VALUE;
        long filteredNanos = Long.MAX_VALUE;

        for (int round = 0; round < 3; round++) {
            allNanos = Math.min(allNanos, nanosToRead("count=100"));
            filteredNanos = Math.min(filteredNanos, nanosToRead("count=100&where=condition!=ok"));
        }

        System.out.println("5,000 queues: all pages " + allNanos / 1_000_000 + " ms, those in trouble "
                + filteredNanos / 1_000_000 + " ms");
        assertThat(filteredNanos).isLessThan(allNanos / 4);
    }

    private long nanosToRead(String query) {
        long startNanos = System.nanoTime();
        for (String next = query; !next.isEmpty(); ) {
            next = server.as("monitor").get(QUEUES + next).nextPage();
        }
        return System.nanoTime() - startNanos;
    }

    private void createQueues(int count) {
        IntStream.range(0, count).forEach(i -> server.engine().createEndpoint(EndpointKind.QUEUE, "q" + i));
    }
}
