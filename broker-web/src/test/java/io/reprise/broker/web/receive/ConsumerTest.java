package io.reprise.broker.web.receive;

import static io.reprise.broker.web.Waiting.await;
import static io.reprise.broker.web.receive.ReceivingClient.CONSUMERS;
import static io.reprise.broker.web.receive.ReceivingClient.assertProblem;
import static io.reprise.broker.web.receive.ReceivingClient.messages;
import static io.reprise.broker.web.receive.ReceivingClient.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.MemoryShortage;
import io.reprise.broker.web.TestResponse;
import io.reprise.broker.web.settings.AllowedTargets;
import io.reprise.broker.web.settings.WebSettings;
import jakarta.servlet.ServletException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the creation, ownership and termination of an HTTP consumer. */
@Timeout(60)
class ConsumerTest {
    @RegisterExtension
    final HttpServer server = new HttpServer(new WebSettings(10, 4, 3, 100, 10, AllowedTargets.NONE)).withQueue();

    @Test
    void consumerWithoutOptionsInheritsTheQueueSettings() {
        server.engine().createEndpoint(EndpointKind.QUEUE, "a/b");
        TestResponse created = server.as("client").post("rest/v1/default/QUEUE/a%2Fb/consumers", "");

        assertThat(created.status()).as(created.text()).isEqualTo(201);
        assertThat(created.json().getBoolean("active")).isTrue();
        assertThat(created.json().getString("idleTimeout")).isEqualTo("PT1M");
        assertThat(created.header("Location"))
                .endsWith("/QUEUE/a%2Fb/consumers/" + created.json().getString("consumerId"));
        assertThat(server.queue().binds())
                .containsExactly(new BindRequest(EndpointKind.QUEUE, "a/b", "client@127.0.0.1").asHttpConsumer());
    }

    @Test
    void memoryPressureEndsAConsumerAndReturnsItsMessagesUncounted() {
        ReceivingClient.put(server, "a");
        ReceivingClient client = ReceivingClient.of(server, "client", "{}");
        assertThat(ReceivingClient.messages(client.receive("{}"))).hasSize(1);

        MemoryShortage.shed(server.broker(), MemoryUse.UNSETTLED);

        server.queue().awaitBacklog(Map.of(1L, 0));
        ReceivingClient.assertProblem(client.receive("{}"), 410, "consumer-ended");
    }

    @Test
    void acceptsOptionsNamedLikeEndpointAttributes() {
        server.engine().createEndpoint(EndpointKind.TOPIC_ENDPOINT, "t");
        TestResponse created = server.as("client").json("POST", "rest/v1/default/TOPIC_ENDPOINT/t/consumers", """
                        {'clientName':'billing','selector':'colour IS NULL','prefetch':'none','maxRedelivery':4,
                         'redeliveryDelayEnabled':true,'redeliveryDelayInitialInterval':100,
                         'redeliveryDelayMaxInterval':2000,'redeliveryDelayMultiplier':150,'idleTimeout':'PT30S'}
                        """);

        assertThat(created.status()).as(created.text()).isEqualTo(201);
        assertThat(server.queue().binds())
                .containsExactly(new BindRequest(
                                EndpointKind.TOPIC_ENDPOINT,
                                "t",
                                "billing",
                                "colour IS NULL",
                                Prefetch.NONE,
                                new RedeliveryOverride(
                                        Optional.of(4),
                                        Optional.of(true),
                                        Optional.of(100L),
                                        Optional.of(2000L),
                                        Optional.of(150)))
                        .asHttpConsumer());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {'prefetch':-1}               | prefetch: '-1'; allowed: none, 0–1000000
            {'maxRedelivery':257}         | maxRedelivery: '257'; allowed: 0–256
            {'idleTimeout':'PT0.5S'}      | idleTimeout: 'PT0.5S'; allowed: PT1S–PT1H
            {'selector':''}               | selector: ''
            {'ackMode':'auto'}            | ackMode: auto
            """)
    void rejectsInvalidOptions(String options, String detail) {
        TestResponse answer = server.as("client").json("POST", CONSUMERS, options);

        assertProblem(answer, 400, "invalid-parameter");
        assertThat(answer.json().getString("detail")).contains(detail);
        assertThat(server.queue().binds()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {
                "NOT_FOUND",
                "EGRESS_DISABLED",
                "MAX_BIND_COUNT_REACHED",
                "ACCESS_DENIED",
                "VPN_STARTING",
                "INVALID_SELECTOR"
            })
    void bindFailureIsReturnedToTheClient(ErrorCode code) {
        server.spy().refuse(RedeliverySpi.class, "bindFlow", code);

        TestResponse answer = server.as("client").json("POST", CONSUMERS, "{}");

        assertProblem(answer, code.httpStatus(), code.slug());
        assertThat(answer.header("Retry-After")).isEqualTo(code.httpStatus() == 503 ? "1" : "");
    }

    @Test
    void enforcesTheConsumerLimitsPerUserAndPerServer() {
        List<ReceivingClient> clients = List.of(client(), client(), client());
        TestResponse fourthOfUser = server.as("client").json("POST", CONSUMERS, "{}");
        ReceivingClient.of(server, "admin", "{}");
        TestResponse fifth = server.as("admin").json("POST", CONSUMERS, "{}");
        clients.get(0).delete();
        TestResponse again = server.as("client").json("POST", CONSUMERS, "{}");

        assertProblem(fourthOfUser, 503, "too-many-consumers");
        assertThat(fourthOfUser.json().getString("detail")).contains("reprise.web.maxConsumersPerUser");
        assertProblem(fifth, 503, "too-many-consumers");
        assertThat(fifth.json().getString("detail")).contains("4 (reprise.web.maxConsumers)");
        assertThat(again.status()).isEqualTo(201);
    }

    @Test
    void consumerIsNotFoundByAnotherUserOrUnderAnotherEndpoint() {
        ReceivingClient client = client();
        put(server, "a");
        ReceivingClient otherUser = new ReceivingClient(server, "admin", client.path());
        ReceivingClient otherEndpoint =
                new ReceivingClient(server, "client", client.path().replace("/q/", "/other/"));

        for (ReceivingClient wrong : List.of(otherUser, otherEndpoint)) {
            assertProblem(wrong.receive("{}"), 404, "not-found");
            assertProblem(wrong.unsettled(), 404, "not-found");
            assertProblem(wrong.settle("{'accept':['1']}"), 404, "not-found");
            assertProblem(wrong.delete(), 404, "not-found");
        }
        assertThat(messages(client.receive("{}"))).containsExactly("1=a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"monitor", "operator", "guest"})
    void requiresTheClientOrAdminRole(String user) {
        assertThat(server.as(user).json("POST", CONSUMERS, "{}").status()).isEqualTo(403);
        assertThat(server.as(user).json("POST", CONSUMERS + "/x/messages", "{}").status())
                .isEqualTo(403);
    }

    @Test
    void idleTimeoutEndsTheConsumerAndCountsItsUnsettledDeliveries() {
        ReceivingClient client = client();
        put(server, "a", "b");
        client.receive("{}");

        server.advanceClock(Duration.ofSeconds(60));
        server.awaitIdle();
        assertThat(server.queue().events()).containsExactly("closed");
        server.queue().awaitBacklog(Map.of(1L, 1, 2L, 0));
        assertProblem(client.settle("{'accept':['1']}"), 404, "not-found");
        assertProblem(client.receive("{}"), 404, "not-found");
    }

    @Test
    void requestsAndWaitingReceivesPreventTheIdleTimeout() {
        ReceivingClient client = client();
        put(server, "a");
        client.receive("{}");
        server.advanceClock(Duration.ofSeconds(59));
        client.unsettled();
        server.advanceClock(Duration.ofSeconds(59));
        client.settle("{'accept':['1']}");
        server.advanceClock(Duration.ofSeconds(59));
        CompletableFuture<TestResponse> waiting = client.startWaitingReceive("{'wait':'PT5M'}");
        server.advanceClock(Duration.ofSeconds(299));

        put(server, "b");

        assertThat(messages(waiting.join())).containsExactly("2=b");
    }

    @Test
    void deleteEndsTheConsumerAndItsWaitingReceive() {
        ReceivingClient client = client();
        CompletableFuture<TestResponse> waiting = client.startWaitingReceive("{}");

        TestResponse deleted = client.delete();

        assertThat(deleted.status()).isEqualTo(204);
        assertProblem(waiting.join(), 404, "not-found");
        assertProblem(client.delete(), 404, "not-found");
        await().untilAsserted(() -> assertThat(server.queue().events()).containsExactly("closed"));
    }

    @Test
    void undeploymentEndsTheConsumer() throws ServletException {
        ReceivingClient client = client();
        put(server, "a");
        client.receive("{}");

        server.undeploy();

        await().untilAsserted(() -> assertThat(server.queue().events()).containsExactly("closed"));
        server.queue().awaitBacklog(Map.of(1L, 1));
    }

    @Test
    void consumerIdsAreLongAndDistinct() {
        String first = client().path();
        String second = client().path();

        assertThat(first.substring(first.lastIndexOf('/') + 1))
                .hasSize(24)
                .isNotEqualTo(second.substring(second.lastIndexOf('/') + 1));
    }

    @Test
    void refusesParametersAndAMissingVpn() {
        ReceivingClient client = client();

        assertProblem(server.as("client").json("POST", CONSUMERS + "?x=1", "{}"), 400, "invalid-parameter");
        assertProblem(server.as("client").get(client.path() + "/messages?x=1"), 400, "invalid-parameter");
        assertProblem(server.as("client").delete(client.path() + "?x=1"), 400, "invalid-parameter");
        assertProblem(server.as("client").json("POST", "rest/v1/none/QUEUE/q/consumers", "{}"), 404, "not-found");
        assertProblem(server.as("client").get(CONSUMERS), 405, "not-allowed");
    }

    private ReceivingClient client() {
        return ReceivingClient.of(server, "client", "{}");
    }
}
