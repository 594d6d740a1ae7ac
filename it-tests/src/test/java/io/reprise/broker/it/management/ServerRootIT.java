package io.reprise.broker.it.management;

import static io.reprise.broker.it.fixture.Api.as;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.suite.SharedBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/**
 * Tests the features that depend on WildFly's host and listener: SEMP at the root, and the handlers that run before
 * authentication.
 */
@ArquillianTest
@ServerSetup(SharedBroker.class)
@RunAsClient
class ServerRootIT {
    @Deployment(testable = false)
    static WebArchive rootApplication() {
        return ShrinkWrap.create(WebArchive.class, "ROOT.war")
                .addAsWebResource(new StringAsset("the shop"), "index.html");
    }

    @Test
    void servesSempBesideARootApplication() {
        Api admin = as("admin").atServerRoot();
        String queue = Api.QUEUES + "/a%2Fb%2520c";

        ApiResponse created = admin.json("PUT", queue, "{}");
        ApiResponse subscribed = admin.json("PUT", queue + "/subscriptions/t;v=2%3F", "{}");

        assertThat(created.text())
                .contains("\"a/b%20c\"", SharedBroker.httpUri() + "/" + queue)
                .doesNotContain("/reprise");
        assertThat(subscribed.data().getString("subscriptionTopic")).isEqualTo("t;v=2?");
        assertThat(admin.get("SEMP/v2/monitor/msgVpns/default").data().getString("state"))
                .isEqualTo("up");
        assertThat(Api.withCredentials("").atServerRoot().get("").text()).isEqualTo("the shop");
        assertThat(admin.get("metrics").status()).isEqualTo(404);
    }

    @Test
    void enforcesAuthenticationAndOriginChecksAtTheRoot() {
        assertThat(Stream.of(Api.withCredentials(""), Api.withCredentials("admin:wrong"), as("monitor"))
                        .map(user -> user.atServerRoot()
                                .json("PUT", Api.QUEUES + "/q", "{}")
                                .sempError()))
                .containsExactly("401 72 UNAUTHORIZED", "401 72 UNAUTHORIZED", "403 72 UNAUTHORIZED");
        assertThat(as("admin")
                        .atServerRoot()
                        .get(Api.QUEUES, "Origin", "https://shop.example")
                        .status())
                .isEqualTo(403);
        assertThat(as("admin")
                        .get(Api.QUEUES, "Origin", SharedBroker.httpUri().toString())
                        .status())
                .isEqualTo(200);
        assertThat(raw(Api.root().getPort(), "GET /SEMP/v2/../../metrics")).doesNotContain("reprise_commits_total");
    }

    @Test
    void acceptsBrackets() {
        assertThat(raw(Api.root().getPort(), "POST /reprise/rest/v1/default/TOPIC/cell[1]"))
                .contains(" 200 ");
    }

    @Test
    void keepsNamesIntactOnAListenerThatAllowsUnescapedCharacters() {
        int port = addListener("allow-unescaped-characters-in-url", new ModelNode(true));
        String name = "Bär 5%/a#b";
        Api.createQueue(name);

        for (String queues : List.of("/" + Api.QUEUES, "/reprise/" + Api.QUEUES)) {
            assertThat(raw(port, "GET " + queues + "?where=maxBindCount>1,queueName==Bär*%25*"))
                    .contains(" 200 ", name);
            assertThat(raw(port, "PUT " + queues + "/" + Api.encoded(name) + "/subscriptions/t;v=2%3F%2F>"))
                    .contains(" 200 ", name, "t;v=2?/>");
            assertThat(raw(port, "PUT " + queues + "/B%E4r")).contains("invalid UTF-8");
        }
    }

    @Test
    void refusesInvalidUtf8BesideAReplacementCharacterOrAfterASemicolon() {
        Api.createQueue("utf8");

        for (String topic : List.of("%EF%BF%BD%E4", "t;v=%E4")) {
            assertThat(raw(Api.root().getPort(), "PUT /" + Api.QUEUES + "/utf8/subscriptions/" + topic))
                    .contains(" 400 ", "invalid UTF-8");
        }
        assertThat(raw(Api.root().getPort(), "PUT /" + Api.QUEUES + "/utf8/subscriptions/%EF%BF%BD"))
                .contains(" 200 ");
    }

    @Test
    void reportsTheBrokersSizeLimitOnAListenerThatAllowsLargerBodies() throws Exception {
        int port = addListener("max-post-size", new ModelNode(1L << 30));
        HttpRequest request = HttpRequest.newBuilder(URI.create(
                        "http://" + Api.root().getHost() + ":" + port + "/reprise/rest/v1/default/TOPIC/large"))
                .header("Authorization", as("admin").authorization())
                .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[40_000_000]))
                .build();

        HttpResponse<String> answer = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());

        assertThat(answer.statusCode()).isEqualTo(413);
        assertThat(answer.body()).contains("message-too-big", "30000000");
    }

    /** The listener stays, because removing it would require a reload. */
    private static int addListener(String attribute, ModelNode value) {
        int port = FreePort.any();
        ModelNode binding = Operations.createAddOperation(
                Operations.createAddress("socket-binding-group", "standard-sockets", "socket-binding", attribute));
        binding.get("port").set(port);
        binding.get("fixed-port").set(true);
        SharedBroker.management().call(binding);
        ModelNode listener = Operations.createAddOperation(Operations.createAddress(
                "subsystem", "undertow", "server", "default-server", "http-listener", attribute));
        listener.get("socket-binding").set(attribute);
        listener.get(attribute).set(value);
        SharedBroker.management().call(listener);
        return port;
    }

    private static String raw(int port, String request) {
        try (Socket socket = new Socket(Api.root().getHost(), port)) {
            socket.getOutputStream()
                    .write((request + " HTTP/1.0\r\nHost: localhost\r\nContent-Type: application/json"
                                    + "\r\nAuthorization: " + as("admin").authorization() + "\r\n\r\n")
                            .getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
