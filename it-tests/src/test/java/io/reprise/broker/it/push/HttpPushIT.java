package io.reprise.broker.it.push;

import static io.reprise.broker.it.fixture.Api.as;
import static io.reprise.broker.it.fixture.Api.createQueue;
import static io.reprise.broker.it.fixture.Api.depth;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.suite.LoopbackCertificate;
import io.reprise.broker.it.suite.SharedBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests REST delivery points on a real server: delivery to the target, and the handling of messages that the target
 * rejects.
 */
@RunAsClient
class HttpPushIT extends ManagementSuite {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String CONFIG = "SEMP/v2/config/msgVpns/default/";
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default/";

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void allMessagesArriveInOrderWhenTargetIsKilledAndRestarted() throws IOException {
        createQueue("hooked", "'accessType':'exclusive'");
        int port = FreePort.any();
        Path receivedFile = folder.resolve("taken");
        List<String> expected =
                IntStream.rangeClosed(1, 60).mapToObj(n -> "m" + n).toList();

        try (WebhookTargetProcess target = WebhookTargetProcess.start(port, receivedFile)) {
            createDeliveryPoint("hooked", port);
            expected.subList(0, 30).forEach(text -> send("hooked", text));
            await("some to be taken")
                    .atMost(TIMEOUT)
                    .until(() -> WebhookTargetProcess.lines(receivedFile).size() >= 5);
        }
        expected.subList(30, 60).forEach(text -> send("hooked", text));
        await("the target to be found gone").atMost(TIMEOUT).until(() -> !consumerUp("hooked"));
        assertThat(as("monitor")
                        .get(MONITOR + "alarms?where=alarmName==rest-consumer-down,active==true")
                        .text())
                .contains("REST consumer 'hook' of REST delivery point 'hooked'");

        try (WebhookTargetProcess target = WebhookTargetProcess.start(port, receivedFile)) {
            await("all to be taken").atMost(TIMEOUT).until(() -> depth("hooked") == 0);
        }

        List<String> bodies = WebhookTargetProcess.lines(receivedFile).stream()
                .map(line -> line.split(" ")[0])
                .toList();
        assertThat(bodies.stream().distinct()).as("each, and in order").containsExactlyElementsOf(expected);
        assertThat(bodies.size())
                .as("again only what was being posted at the kill")
                .isLessThanOrEqualTo(61);
        assertThat(WebhookTargetProcess.lines(receivedFile).stream().filter(line -> !line.endsWith(" 1")))
                .as("while the target was away no attempt was burnt")
                .hasSizeLessThanOrEqualTo(1);
        as("admin").delete(CONFIG + "restDeliveryPoints/hooked");
    }

    @Test
    void messageRejectedUpToDeliveryLimitIsDeadLettered() throws IOException {
        createQueue(
                "refusing",
                "'accessType':'exclusive','maxRedelivery':3,'redeliveryDelayEnabled':true,'redeliveryDelayInitialInterval':1000,'redeliveryDelayMaxInterval':1000");
        List<String> counts = new CopyOnWriteArrayList<>();
        HttpServer target = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        target.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            counts.add(exchange.getRequestHeaders().getFirst("Reprise-Delivery-Count"));
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
        });
        target.start();
        try {
            createDeliveryPoint("refusing", target.getAddress().getPort());
            send("refusing", "poison");

            await().atMost(TIMEOUT).until(() -> depth("refusing") == 0);
        } finally {
            target.stop(0);
        }

        assertThat(counts).containsExactly("1", "2", "3");
        ApiResponse dead =
                as("monitor").get(MONITOR + "queues/%23DEAD_MSG_QUEUE/msgs?where=deathEndpointName==refusing");
        assertThat(dead.column("deathReason")).containsExactly("redelivery");
        assertThat(dead.column("deathCount")).containsExactly("3");
        assertThat(as("monitor")
                        .get(MONITOR + "restDeliveryPoints/refusing")
                        .data()
                        .getInt("failedMsgs"))
                .isEqualTo(3);
        as("admin").delete(CONFIG + "restDeliveryPoints/refusing");
    }

    /**
     * The secret must appear in no response for any role and in no log, even after a request that contained it was
     * rejected.
     */
    @Test
    void authenticationSecretAppearsInNoResponseOrLog() throws IOException {
        createQueue("secret", "'accessType':'exclusive'");
        String secret = "hush-" + UUID.randomUUID();
        List<String> receivedKeys = new CopyOnWriteArrayList<>();
        HttpServer target = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        target.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            receivedKeys.add(exchange.getRequestHeaders().getFirst("X-Api-Key"));
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
        });
        target.start();
        String consumer = CONFIG + "restDeliveryPoints/secret/restConsumers/hook";
        List<ApiResponse> responses = new ArrayList<>();
        try {
            createDeliveryPoint("secret", target.getAddress().getPort());
            responses.add(as("admin")
                    .json(
                            "PATCH",
                            consumer,
                            "{'authenticationScheme':'http-header','authenticationHttpHeaderName':'X-Api-Key',"
                                    + "'authenticationHttpHeaderValue':'" + secret + "'}"));
            send("secret", "an order");
            await("it to be given").atMost(TIMEOUT).until(() -> receivedKeys.contains(secret));
        } finally {
            target.stop(0);
        }
        send("secret", "another");
        await("the target to be found gone").atMost(TIMEOUT).until(() -> !consumerUp("secret"));
        for (String invalidPatch : List.of(
                "{'authenticationHttpHeaderValue':'" + secret + "\u00fc'}",
                "{'authenticationHttpHeaderValue':['" + secret + "']}",
                "{'authenticationHttpHeaderValue':'" + secret + "','remotePort':0}",
                "{'authenticationHttpHeaderValue':'" + secret + "'",
                "{'authenticationHttpHeaderValue':" + secret + "}",
                "{'authenticationHttpHeaderValue':'" + secret + "','authenticationHttpHeaderValue':''}")) {
            ApiResponse refused = as("admin").json("PATCH", consumer, invalidPatch);
            assertThat(refused.status()).as(refused.text()).isEqualTo(400);
            responses.add(refused);
        }
        for (String user : List.of("admin", "operator", "monitor", "browse", "client")) {
            for (String path : List.of(
                    consumer,
                    consumer + "?select=*",
                    CONFIG + "restDeliveryPoints/secret/restConsumers?where=restConsumerName==hook",
                    MONITOR + "restDeliveryPoints/secret/restConsumers/hook",
                    MONITOR + "alarms?count=100",
                    "SEMP/v2/config/definitions",
                    "health",
                    "metrics")) {
                responses.add(as(user).get(path));
            }
        }

        assertThat(responses).allSatisfy(response -> assertThat(response.text()).doesNotContain(secret));
        assertThat(responses).anySatisfy(response -> assertThat(response.text()).contains("X-Api-Key"));
        try (Stream<Path> logs = Files.list(Path.of(System.getProperty("reprise.suite.base"), "log"))) {
            assertThat(logs)
                    .isNotEmpty()
                    .allSatisfy(log -> assertThat(Files.readString(log)).doesNotContain(secret));
        }
        as("admin").delete(CONFIG + "restDeliveryPoints/secret");
    }

    @Test
    void postsOverTlsToATrustedTargetWithASecretFromTheCredentialStore() throws Exception {
        createQueue("tls", "'accessType':'exclusive'");
        List<String> authorizations = new CopyOnWriteArrayList<>();
        HttpsServer untrusted = tlsTarget(LoopbackCertificate.create(folder.resolve("untrusted.p12")), authorizations);
        HttpsServer trusted = tlsTarget(SharedBroker.trustedCertificate(), authorizations);
        ModelNode store = Operations.createAddress("subsystem", "elytron", "credential-store", "reprise-webhooks");
        try {
            put(CONFIG + "restDeliveryPoints/tls", "{'enabled':true}");
            put(CONFIG + "restDeliveryPoints/tls/queueBindings/tls", "{}");
            configureTlsConsumer(untrusted);
            send("tls", "an order");
            awaitTlsFailure("no running credential store 'reprise-webhooks'");
            addCredentialStore(store);
            addSecret(store, untrusted);
            awaitTlsFailure("PKIX");
            configureTlsConsumer(trusted);
            awaitTlsFailure(trusted.getAddress().getPort() + "/shop': it is not in the credential store");
            assertThat(authorizations).isEmpty();

            addSecret(store, trusted);

            await().atMost(TIMEOUT).until(() -> depth("tls") == 0);
            assertThat(authorizations)
                    .containsExactly("Basic "
                            + Base64.getEncoder().encodeToString("alice:stored".getBytes(StandardCharsets.UTF_8)));
        } finally {
            as("admin").delete(CONFIG + "restDeliveryPoints/tls");
            untrusted.stop(0);
            trusted.stop(0);
            ModelNode remove = Operations.createRemoveOperation(store);
            remove.get("operation-headers", "allow-resource-service-restart").set(true);
            SharedBroker.management().client().execute(remove);
        }
    }

    private static HttpsServer tlsTarget(LoopbackCertificate certificate, List<String> authorizations)
            throws Exception {
        HttpsServer target = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        target.setHttpsConfigurator(new HttpsConfigurator(certificate.serverContext()));
        target.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            authorizations.add(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        target.start();
        return target;
    }

    private static void configureTlsConsumer(HttpsServer target) {
        put(
                CONFIG + "restDeliveryPoints/tls/restConsumers/hook",
                "{'enabled':true,'remoteHost':'127.0.0.1','remotePort':"
                        + target.getAddress().getPort()
                        + ",'tlsEnabled':true,'retryDelay':1,'authenticationScheme':'http-basic',"
                        + "'authenticationHttpBasicUsername':'alice','authenticationCredentialName':'shop'}");
    }

    private void addCredentialStore(ModelNode store) {
        ModelNode add = Operations.createAddOperation(store);
        add.get("path").set(folder.resolve("webhooks.store").toString());
        add.get("create").set(true);
        add.get("credential-reference", "clear-text").set("store-password");
        SharedBroker.management().call(add);
    }

    private static void addSecret(ModelNode store, HttpsServer target) {
        ModelNode add = Operations.createOperation("add-alias", store);
        add.get("alias").set("https://127.0.0.1:" + target.getAddress().getPort() + "/shop");
        add.get("secret-value").set("stored");
        SharedBroker.management().call(add);
    }

    private static void awaitTlsFailure(String reason) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(as("monitor")
                                .get(MONITOR + "restDeliveryPoints/tls/restConsumers/hook")
                                .data()
                                .getString("lastFailureReason"))
                        .contains(reason));
    }

    private static boolean consumerUp(String deliveryPoint) {
        return as("monitor")
                .get(MONITOR + "restDeliveryPoints/" + deliveryPoint + "/restConsumers/hook")
                .data()
                .getBoolean("up");
    }

    /** Creates a delivery point with the same name as its queue. */
    private static void createDeliveryPoint(String queue, int port) {
        String points = CONFIG + "restDeliveryPoints/";
        put(points + queue, "{}");
        put(
                points + queue + "/restConsumers/hook",
                "{'enabled':true,'remoteHost':'127.0.0.1','remotePort':" + port
                        + ",'outgoingConnectionCount':1,'retryDelay':1}");
        put(points + queue + "/queueBindings/" + queue, "{'postRequestTarget':'/in'}");
        put(points + queue, "{'enabled':true}");
    }

    private static void put(String path, String json) {
        ApiResponse response = as("admin").json("PUT", path, json);
        assertThat(response.status()).as(response.text()).isEqualTo(200);
    }

    private static void send(String queue, String text) {
        ApiResponse sent = as("client").post("rest/v1/default/QUEUE/" + queue, text, "Content-Type", "text/plain");
        assertThat(sent.status()).as(sent.text()).isEqualTo(200);
    }
}
