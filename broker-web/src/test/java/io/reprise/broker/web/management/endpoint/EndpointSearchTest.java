package io.reprise.broker.web.management.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointSearchTest {
    private static final String QUEUES = "SEMP/v2/monitor/msgVpns/default/queues?";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void createQueues() {
        fill("orders/us", 2);
        fill("Orders/eu", 17);
        fill("audit", 2);
        fill("backorders", 0);
    }

    private void fill(String queue, int messages) {
        server.engine().createEndpoint(EndpointKind.QUEUE, queue);
        for (int i = 0; i < messages; i++) {
            server.engine().publish(Message.to(TopicName.queueTopic(queue)).build());
        }
        server.engine().advance(Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @CsvSource({
        "sort=depth, Orders/eu audit orders/us #DEAD_MSG_QUEUE backorders",
        "sort=age, orders/us Orders/eu audit #DEAD_MSG_QUEUE backorders",
        "search=ORDERS, Orders/eu backorders orders/us",
        "search=orders&sort=age&where=spooledMsgCount!=17, orders/us backorders"
    })
    void pagesThroughTheMatchesInOrder(String query, String names) {
        String[] expected = names.split(" ", -1);
        List<String> seen = new ArrayList<>();

        for (String next = query + "&count=2"; !next.isEmpty(); ) {
            TestResponse page = server.as("monitor").get(QUEUES + next);
            assertThat(page.meta().getInt("count")).isEqualTo(expected.length);
            seen.addAll(page.column("queueName"));
            next = page.nextPage();
        }

        assertThat(seen).containsExactly(expected);
    }

    @Test
    void skipsAQueueThatIsDeletedDuringTheSort() {
        server.engine()
                .beforeNext(
                        VpnEndpoints.class,
                        "endpointStatistics",
                        () -> server.vpn().deleteEndpoint(EndpointKind.QUEUE, "Orders/eu"));

        assertThat(server.as("monitor").get(QUEUES + "sort=depth&count=1").column("queueName"))
                .containsExactly("audit");
    }

    @Test
    void rejectsAnUnknownOrder() {
        assertThat(server.as("monitor").get(QUEUES + "sort=size").sempDescription())
                .contains("name, depth, age");
    }
}
