package io.reprise.broker.web.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestTargetTest {
    private static final String QUEUE = "SEMP/v2/config/msgVpns/default/queues/q";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @Test
    void aSemicolonIsPartOfAName() {
        server.engine().createEndpoint(EndpointKind.QUEUE, "q", "t", "t;v=2");

        TestResponse read = server.as("admin").get(QUEUE + "/subscriptions/t;v=2?select=subscriptionTopic");
        TestResponse deleted = server.as("admin").delete(QUEUE + "/subscriptions/t;v=2");
        TestResponse otherQueue = server.as("admin").delete(QUEUE + ";old");

        assertThat(read.data()).as(read.text()).hasToString("{\"subscriptionTopic\":\"t;v=2\"}");
        assertThat(deleted.status()).isEqualTo(200);
        assertThat(otherQueue.status()).isEqualTo(400);
        assertThat(server.as("admin").get(QUEUE + "/subscriptions").column("subscriptionTopic"))
                .containsExactly("t");
    }

    @ParameterizedTest
    @CsvSource({
        "POST, rest/produce?subject=/B%E4r",
        "GET, rest/consume?subject=/B%FCr",
        "GET, rest/subscribe?subject=/B%FCr",
        "DELETE, rest/snapshot?subject=/B%C3",
        "POST, rest/v1/default/TOPIC/B%E4r",
        "PUT, SEMP/v2/config/msgVpns/default/queues/B%E4r"
    })
    void refusesInvalidUtf8(String method, String path) {
        TestResponse answer = server.as("admin").json(method, path, "{}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(400);
        assertThat(answer.text()).contains(path.contains("?") ? "invalid UTF-8" : "malformed request");
        assertThat(server.engine().published()).isEmpty();
    }
}
