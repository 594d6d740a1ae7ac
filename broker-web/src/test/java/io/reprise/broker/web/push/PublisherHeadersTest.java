package io.reprise.broker.web.push;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.settings.InvalidSettingsException;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the headers that travel from an HTTP publisher to a webhook. */
class PublisherHeadersTest extends PushFixture {
    private static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final String OTHER_PARENT = PARENT.replace("b7ad", "1111");
    private static final String BODY = "{ \"n\" : 1.0, \"city\": \"Köln\" }\r\n";

    @RegisterExtension
    final HttpServer server = new HttpServer(engine);

    private void publish(String... headers) {
        assertThat(server.as("client")
                        .json("POST", "rest/v1/default/QUEUE/orders", BODY, headers)
                        .status())
                .isEqualTo(200);
    }

    private WebHook.Request request(int index) {
        eventually(() -> hook.requests().size() > index);
        return hook.requests().get(index);
    }

    @Test
    void configuredHeadersArriveWithTheExactBodyAndNoOthersAreStored() {
        configure(hook.port(), Map.of());
        change(BINDING, Map.of("forwardedRequestHeaders", "X-Hub-Signature-256, x-event,X-Absent,X-EVENT"));
        start("127.0.0.1");

        publish("x-hub-signature-256", "sha256=1f; type=x", "X-Event", "push", "X-Event", "tag", "X-Other", "private");

        assertThat(request(0).body()).isEqualTo(BODY);
        assertThat(request(0).header("X-hub-signature-256")).isEqualTo("sha256=1f; type=x");
        assertThat(request(0).header("X-event")).isEqualTo("push, tag");
        assertThat(request(0).headers().keySet())
                .noneMatch(name -> name.matches("(?i).*(other|absent|authorization|user-property|omitted).*"));
        assertThat(engine.published().get(0).properties())
                .containsOnlyKeys("repriseHttp_x_hub_signature_256", "repriseHttp_x_event");
    }

    @Test
    void changedListAppliesToPublishersAfterASecond() {
        configure(hook.port(), Map.of());
        publish("X-Event", "early");

        change(BINDING, Map.of("forwardedRequestHeaders", "X-Event"));
        engine.advance(Duration.ofSeconds(1));
        publish("X-Event", "late");
        start("127.0.0.1");

        assertThat(request(0).header("X-event")).isEmpty();
        assertThat(request(1).header("X-event")).isEqualTo("late");
    }

    @Test
    void publisherCanSetNeitherTheCredentialsNorAnUnlistedHeader() {
        configure(
                hook.port(),
                Map.of(
                        "authenticationScheme",
                        "http-header",
                        "authenticationHttpHeaderName",
                        "X-Key",
                        "authenticationHttpHeaderValue",
                        "own"));
        change(BINDING, Map.of("forwardedRequestHeaders", "x-key, X-Event"));
        queue.put(Message.to(TopicName.of("orders/new"))
                .property("repriseHttp_x_key", "forged")
                .property("repriseHttp_x_admin", "true")
                .property("repriseHttp_x_event", "a\r\nX-Admin: true")
                .build());

        start("127.0.0.1");

        assertThat(request(0).header("X-key")).isEqualTo("own");
        assertThat(request(0).header("X-admin")).isEmpty();
        assertThat(request(0).header("Reprise-omitted")).isEqualTo("X-Event");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Authorization",
                "X-A, cookie",
                "Content-Length",
                "Solace-Priority",
                "X-A X-B",
                "X-A,,X-B",
                "X-A:"
            })
    void reservedOrMalformedNamesAreRejected(String names) {
        assertThatThrownBy(() ->
                        ObjectKind.QUEUE_BINDING.attributes().defaults().with(Map.of("forwardedRequestHeaders", names)))
                .isInstanceOf(InvalidSettingsException.class)
                .hasMessageContaining("header names separated by commas");
    }

    @Test
    void traceContextSurvivesDeadLetteringAndRetry() {
        queue.change(Map.of("maxRedelivery", 1L));
        configure(hook.port(), Map.of());
        hook.respondWith(500);
        start("127.0.0.1");

        publish("traceparent", PARENT, "tracestate", "a=1", "tracestate", "b=2");
        String dead = "msgVpns/default/queues/%23DEAD_MSG_QUEUE";
        eventually(
                () -> server.as("admin").get("SEMP/v2/monitor/" + dead).data().getInt("spooledMsgCount") == 1);
        hook.respondWith(200);
        server.as("admin").json("PUT", "SEMP/v2/action/" + dead + "/retryMsgs", "{}");

        assertThat(request(1).header("Traceparent"))
                .isEqualTo(request(0).header("Traceparent"))
                .isEqualTo(PARENT);
        assertThat(request(1).header("Tracestate")).isEqualTo("a=1,b=2");
    }

    @Test
    void everyPublishRoutePassesTheContextOn() {
        configure(hook.port(), Map.of());
        change(BINDING, Map.of("forwardedRequestHeaders", "X-Event"));
        start("127.0.0.1");
        String[] headers = {"TraceParent", PARENT, "X-Event", "push"};

        server.as("client").json("POST", "rest/v1/default/queue/orders", "{}", headers);
        server.as("client").json("POST", "rest/v1/default", "{'messages':[{'destination':'/QUEUE/orders'}]}", headers);
        server.as("client")
                .json(
                        "POST",
                        "rest/upload/default",
                        "{'destination':'/QUEUE/orders','bodyKind':'text','bodyLength':1}\nx",
                        headers);

        assertThat(List.of(request(0), request(1), request(2)))
                .map(request -> request.header("Traceparent") + request.header("X-event"))
                .containsExactly(PARENT + "push", PARENT, PARENT);
    }

    @Test
    void contextInTheMessagePrecedesTheRequestsAndAnInvalidOneIsIgnored() {
        configure(hook.port(), Map.of());
        start("127.0.0.1");

        publish(
                "ce-specversion",
                "1.0",
                "ce-id",
                "1",
                "ce-source",
                "/s",
                "ce-type",
                "t",
                "ce-traceparent",
                PARENT,
                "traceparent",
                OTHER_PARENT,
                "tracestate",
                "hop=1");
        publish("Solace-User-Property-traceparent", PARENT, "traceparent", OTHER_PARENT);
        publish("traceparent", "00-abc-def-01");

        assertThat(request(0).header("Traceparent"))
                .isEqualTo(request(0).header("Ce-traceparent"))
                .isEqualTo(PARENT);
        assertThat(request(0).header("Tracestate")).isEmpty();
        assertThat(request(1).header("Traceparent")).isEqualTo(PARENT);
        assertThat(request(2).header("Traceparent")).isEmpty();
    }

    @Test
    void onlyAReplayedMessageHasTheReplayHeaders() {
        ReplayLogs.enable(engine.vpn());
        publish();
        long published = engine.vpn()
                .messages(EndpointKind.QUEUE, "orders")
                .after(0, 1)
                .get(0)
                .spooledTimeMillis();
        engine.broker()
                .replay()
                .start(MANAGEMENT, EndpointKind.QUEUE, "orders", ReplayRequest.from(new ReplayStart.Beginning()));
        configure(hook.port(), Map.of());
        start("127.0.0.1");

        assertThat(request(0).header("Reprise-replay")).isEqualTo("1");
        assertThat(request(0).header("Reprise-first-publish-time")).isEqualTo(Long.toString(published));

        publish();
        assertThat(request(1).headers()).doesNotContainKeys("Reprise-replay", "Reprise-first-publish-time");
    }
}
