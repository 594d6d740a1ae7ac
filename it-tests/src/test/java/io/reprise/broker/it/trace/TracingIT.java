package io.reprise.broker.it.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.it.trace.Collector.Span;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs applications without tracing code on a server with the OpenTelemetry subsystem, set up as docs/tracing.md describes. */
@Tag("system")
class TracingIT {
    private static final Duration WAIT = Duration.ofMinutes(1);
    private static final String CALLER = "b7ad6b7169203331";
    private static final ApplicationUser ADMIN =
            ApplicationUser.withGeneratedPassword("admin", "reprise-admin", "reprise-browse");

    private static Collector collector;
    private static WildFlyServer server;
    private static RepriseClient broker;
    private static Api api;

    @BeforeAll
    static void start() throws IOException {
        collector = new Collector();
        TestSchema schema = TestSchema.create();
        server = WildFlyServer.create(ServerSettings.in(Path.of("target", "it", "tracing"))
                .withJavaOptions(JavaProcess.serverOptions())
                .withDatabase(schema.jdbcUrl() + "?" + ServerSettings.JDBC_OPTIONS, schema.user(), schema.password())
                .withProperty("otel.exporter.otlp.protocol", "http/protobuf")
                .withUser(ADMIN));
        server.start();
        addSubsystem();
        server.stop();
        server.start();
        server.management().deploy(BrokerEar.file());
        broker = new RepriseClient(server.httpUri(), ADMIN.name(), ADMIN.password());
        api = Api.at(server.httpUri(), ADMIN);
        broker.awaitReady(WAIT);
        List.of("orders", "booked", "shipped").forEach(queue -> broker.createQueue(queue, Map.of("maxRedelivery", 3)));
        broker.createQueue("closed", Map.of("maxMsgSize", 1));
        server.management()
                .deploy(ShrinkWrap.create(EnterpriseArchive.class, "shop.ear")
                        .addAsModule(ShrinkWrap.create(WebArchive.class, "shop.war")
                                .addClasses(OrderResource.class, BookingBean.class)));
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "shipping.war").addClass(ShippingBean.class));
    }

    private static void addSubsystem() {
        server.management()
                .call(Operations.createAddOperation(
                        Operations.createAddress("extension", "org.wildfly.extension.opentelemetry")));
        ModelNode add = Operations.createAddOperation(Operations.createAddress("subsystem", "opentelemetry"));
        add.get("endpoint").set(collector.url());
        add.get("sampler-type").set("on");
        add.get("batch-delay").set(100);
        server.management().call(add);
    }

    @AfterAll
    static void stop() throws IOException {
        try {
            server.stop();
            assertThat(Files.readString(server.log())).doesNotContain("ClosedSelectorException", "restart the server");
        } finally {
            server.close();
            collector.close();
        }
    }

    @Test
    void beansContinueTheTraceOfTheRequestThatSentTheirMessage() {
        String trace = "1".repeat(32);

        api.atServerRoot().post("shop/send/orders", "ok", "traceparent", parent(trace), "tracestate", "shop=1");

        Span request = childOf(trace, CALLER, "SERVER");
        Span send = childOf(trace, request.id(), "PRODUCER");
        Span process = childOf(trace, send.id(), "CONSUMER");
        Span forward = childOf(trace, process.id(), "PRODUCER");
        assertThat(List.of(send, process, forward))
                .map(Span::name)
                .containsExactly("send orders", "process orders", "send booked");
        assertThat(List.of(send, process, forward)).map(Span::service).containsOnly(request.service());
        assertThat(request.service()).startsWith("shop.ear");
        assertThat(process.linkedIds()).containsExactly(send.id());
        assertThat(process.attributes())
                .isEqualTo(Map.of(
                        "messaging.system", "jms",
                        "messaging.operation.name", "process",
                        "messaging.operation.type", "process",
                        "messaging.destination.name", "orders",
                        "messaging.message.id", send.attributes().getOrDefault("messaging.message.id", ""),
                        "messaging.message.conversation_id", "order-1",
                        "reprise.endpoint", "orders",
                        "reprise.bean", BookingBean.class.getName()));
        assertThat(shipped(trace)).containsExactly("00-" + trace + "-" + forward.id() + "-01 shop=1");
    }

    @Test
    void failedAttemptsAndTheRetryOfADeadLetterStayInThePublishersTrace() {
        String trace = "2".repeat(32);

        api.post("rest/v1/default/QUEUE/orders", "fail", "Content-Type", "text/plain", "traceparent", parent(trace));
        await().atMost(WAIT).until(() -> broker.depth("#DEAD_MSG_QUEUE") == 1);
        api.json("PUT", "SEMP/v2/action/msgVpns/default/queues/%23DEAD_MSG_QUEUE/retryMsgs", "{}");

        await().atMost(WAIT)
                .untilAsserted(() -> assertThat(collector.spans(trace))
                        .filteredOn(span -> span.name().equals("process orders")
                                && span.parentId().equals(CALLER))
                        .map(span -> span.attributes().get("error.type") + ": " + span.error())
                        .satisfiesExactlyInAnyOrder(
                                error -> assertThat(error)
                                        .isEqualTo("java.lang.IllegalStateException: The ledger is offline"),
                                error -> assertThat(error)
                                        .startsWith("rollback: ")
                                        .contains("setRollbackOnly", "BookingBean.onMessage"),
                                error -> assertThat(error).contains("BrokerException: ", "'closed'"),
                                error -> assertThat(error).isEqualTo("null: ")));
    }

    @Test
    void rejectedSendIsAnError() {
        String trace = "3".repeat(32);
        broker.createQueue("small", Map.of("maxMsgSize", 1));

        api.atServerRoot().post("shop/send/small", "ok", "traceparent", parent(trace));

        Span send = childOf(trace, childOf(trace, CALLER, "SERVER").id(), "PRODUCER");
        assertThat(send.error()).contains("small");
        assertThat(send.attributes()).containsKey("error.type");
    }

    @Test
    void contextThatTheApplicationChoseIsKeptAndLinked() {
        String trace = "4".repeat(32);
        String chosen = "5".repeat(32);

        api.atServerRoot().post("shop/send/shipped?traceparent=" + parent(chosen), "ok", "traceparent", parent(trace));

        assertThat(childOf(trace, childOf(trace, CALLER, "SERVER").id(), "CLIENT")
                        .linkedIds())
                .containsExactly(CALLER);
        assertThat(shipped(chosen)).containsExactly(parent(chosen) + " ");
    }

    @Test
    void baggageReachesEachBeanAlsoInAnApplicationWithoutCdi() {
        String trace = "6".repeat(32);

        api.atServerRoot().post("shop/send/orders", "ok", "traceparent", parent(trace), "baggage", "tenant=north");

        assertThat(propertiesOfShipped(trace))
                .singleElement()
                .satisfies(properties ->
                        assertThat(properties.getString("baggage", "")).isEqualTo("tenant=north"));
    }

    @Test
    void propertyThatTheApplicationHasSetIsNotReplacedByBaggage() {
        String trace = "7".repeat(32);

        api.atServerRoot()
                .post("shop/send/shipped?baggage=suitcase", "ok", "traceparent", parent(trace), "baggage", "a=b");

        assertThat(propertiesOfShipped(trace))
                .map(properties -> properties.getString("baggage"))
                .containsExactly("suitcase");
    }

    private static String parent(String trace) {
        return "00-" + trace + "-" + CALLER + "-01";
    }

    private static Span childOf(String trace, String parentId, String kind) {
        return await().atMost(WAIT)
                .until(
                        () -> collector.spans(trace).stream()
                                .filter(span -> span.parentId().equals(parentId)
                                        && span.kind().equals(kind))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Waits for a message of the trace on the last queue, and returns its context. */
    private static List<String> shipped(String trace) {
        return propertiesOfShipped(trace).stream()
                .map(properties -> properties.getString("traceparent") + " " + properties.getString("tracestate", ""))
                .toList();
    }

    private static List<JsonObject> propertiesOfShipped(String trace) {
        String consumers = "rest/v1/default/QUEUE/shipped/consumers";
        String consumer = consumers + "/"
                + api.json("POST", consumers, "{'selector':'traceparent LIKE \\u0027%" + trace + "%\\u0027'}")
                        .json()
                        .getString("consumerId");
        JsonObject received =
                api.json("POST", consumer + "/messages", "{'wait':'PT1M'}").json();
        api.delete(consumer);
        return received.getJsonArray("messages").getValuesAs(JsonObject.class).stream()
                .map(message -> message.getJsonObject("properties"))
                .toList();
    }
}
