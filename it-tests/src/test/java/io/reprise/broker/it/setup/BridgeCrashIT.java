package io.reprise.broker.it.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills the server while the shipped bridge forwards the messages of a remote Artemis client. */
@Tag("system")
class BridgeCrashIT {
    private static final int MESSAGES = 15_000;
    private static final int KILLS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String PASSWORD = "remote-Sender-1";

    @Test
    void everyMessageCrossesExactlyOnce() throws Exception {
        try (ShippedServer server = ShippedServer.unpack()) {
            Installation installation = install(server);
            RepriseClient broker = Installation.client();
            sendRemotely();
            installation
                    .online(
                            "reprise-bridge.cli",
                            "-Dreprise.bridge.name=orders",
                            "-Dreprise.bridge.queue=java:/jms/orders")
                    .assertSuccess();

            for (int i = 0; i < KILLS; i++) {
                await().atMost(TIMEOUT)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> broker.preparedBranches() > 0
                                || (broker.hasQueue("orders") && broker.depth("orders") >= MESSAGES));
                System.out.println("Killing the server with " + broker.depth("orders") + " messages forwarded");
                server.kill();
                server.start(installation.databasePassword());
                broker.awaitReady(TIMEOUT);
                long recovered = broker.depth("orders");
                await().atMost(TIMEOUT).until(() -> broker.depth("orders") >= Math.min(MESSAGES, recovered + 200));
            }

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(ShippedServer.artemisCounter("orders", "message-count"))
                        .as("left in Artemis")
                        .isZero();
                assertThat(broker.preparedBranches()).as("in doubt").isZero();
                assertThat(broker.depth("orders")).isEqualTo(MESSAGES);
            });
            assertThat(receiveAll().stream().distinct().count()).isEqualTo(MESSAGES);
        }
    }

    private static Installation install(ShippedServer server) throws IOException {
        Installation installation = new Installation(server);
        installation.offline("reprise-setup.cli").assertSuccess();
        installation.addUser();
        server.run(ShippedServer.HOME, "add-user.sh", "-a", "-u", "remote", "-p", PASSWORD, "-g", "guest")
                .assertSuccess();
        Path script = Files.writeString(ShippedServer.HOME.resolve("orders.cli"), """
                embed-server --server-config=standalone-full.xml
                jms-queue add --queue-address=orders --entries=java:/jms/orders,java:jboss/exported/jms/orders
                /system-property=reprise.wire.core.httpEndpoints:remove
                /subsystem=messaging-activemq/server=default/http-acceptor=http-acceptor:add(http-listener=default)
                /system-property=RecoveryEnvironmentBean.periodicRecoveryPeriod:write-attribute(name=value, value=1)
                /system-property=RecoveryEnvironmentBean.recoveryBackoffPeriod:add(value=1)
                stop-embedded-server
                """);
        server.run(ShippedServer.HOME, "jboss-cli.sh", "--file=" + script).assertSuccess();
        server.start(installation.databasePassword());
        try (ServerManagement management = ShippedServer.management()) {
            management.deploy(BrokerEar.file());
        }
        Installation.client().awaitReady(TIMEOUT);
        return installation;
    }

    private static void sendRemotely() throws Exception {
        Process sender = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        ShippedServer.HOME.resolve("bin/client/jboss-client.jar") + ":target/test-classes",
                        RemoteSender.class.getName(),
                        "remote+" + ShippedServer.HTTP_URI,
                        "remote",
                        PASSWORD,
                        String.valueOf(MESSAGES))
                .redirectErrorStream(true)
                .start();
        String output = new String(sender.getInputStream().readAllBytes(), UTF_8);
        assertThat(sender.waitFor()).as(output).isZero();
    }

    private static List<String> receiveAll() throws Exception {
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        String consumer = "/" + post(http, "", Map.of()).getString("consumerId");
        List<String> bodies = new ArrayList<>();
        while (bodies.size() < MESSAGES) {
            List<JsonObject> batch = post(http, consumer + "/messages", Map.of("max", 1000))
                    .getJsonArray("messages")
                    .getValuesAs(JsonObject.class);
            assertThat(batch).isNotEmpty();
            batch.forEach(message -> bodies.add(message.getString("body")));
            post(
                    http,
                    consumer + "/settlements",
                    Map.of(
                            "accept",
                            batch.stream()
                                    .map(message -> message.getString("token"))
                                    .toList()));
        }
        return bodies;
    }

    private static JsonObject post(HttpClient http, String path, Map<String, ?> body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        ShippedServer.HTTP_URI.resolve("/reprise/rest/v1/default/QUEUE/orders/consumers" + path))
                .headers("Authorization", Installation.AUTHORIZATION, "Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        Json.createObjectBuilder(body).build().toString()))
                .build();
        return Json.createReader(new StringReader(
                        http.send(request, HttpResponse.BodyHandlers.ofString()).body()))
                .readObject();
    }
}
