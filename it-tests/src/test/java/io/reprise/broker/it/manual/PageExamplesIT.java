package io.reprise.broker.it.manual;

import static io.reprise.broker.it.fixture.Api.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.it.fixture.OpenApiExampleFixture;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.wire.Listeners;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the {@code reprise} and curl examples of the README and the manual, and compares the responses with those that the pages show. */
@RunAsClient
class PageExamplesIT extends ManagementSuite {
    /** The activation that the pages use as an example. */
    private static final String EXAMPLE_ACTIVATION = "shop.OrderBean%231";

    private static final String EXAMPLE_BACKUP_TIME = "2026-11-30T02:00:00+01:00";

    private static final String SHOP = "shop";

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Response fields that the page has assigned to shell variables. */
    private final Map<String, String> captured = new HashMap<>();

    private String activation = "";

    /** When the shop got its replay log. A backup must not be older. */
    private String backupTime = EXAMPLE_BACKUP_TIME;

    @Deployment(name = SHOP, managed = false, testable = false)
    static WebArchive shop() {
        return ShrinkWrap.create(WebArchive.class, "manual-shop.war").addClass(UnknownProductBean.class);
    }

    @AfterEach
    void clear() {
        OpenApiExampleFixture.reset();
        OpenApiExampleFixture.clear();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topics-and-queues.md",
                "message-keys.md",
                "replay.md",
                "snapshots.md",
                "live-http.md",
                "definitions.md",
                "security.md",
                "webhooks.md",
                "operations.md"
            })
    void pageRunsFromTopToBottomWithoutPreparation(String page) throws Exception {
        runPage("docs/" + page);
    }

    @ParameterizedTest
    @ValueSource(strings = {"management-api.md", "monitoring.md"})
    void eachBlockRunsAgainstTheObjectsThatItNames(String page) throws Exception {
        for (List<Example> block : blocks("docs/" + page)) {
            activation = Api.encoded(OpenApiExampleFixture.reset().getOrDefault("activationName", ""));
            if (block.stream().anyMatch(Example::creates)) {
                OpenApiExampleFixture.clear();
            }
            run(block);
        }
    }

    @Test
    void redeliveryRunsOnTheTutorialsShop(@ArquillianResource Deployer deployer) throws Exception {
        defineShop();
        purgeDeadLetters();
        deployer.deploy(SHOP);
        try {
            runPage("docs/redelivery.md");
        } finally {
            deployer.undeploy(SHOP);
            purgeDeadLetters();
        }
    }

    @Test
    void recoveryByTimeRunsOnTheTutorialsShop() throws Exception {
        defineShop();
        backupTime = Instant.now().toString();
        List<List<Example>> blocks = PageExamples.from("docs/recovery.md", "## Recover without a restore point");

        assertThat(blocks).isNotEmpty();
        for (List<Example> block : blocks) {
            run(block);
        }
    }

    @Test
    void httpMessagingRunsFromTopToBottomWithTheQueueThatItAssumes() throws Exception {
        OpenApiExampleFixture.makeMessagesDeliverable();

        runPage("docs/http-messaging.md");
    }

    @Test
    void listenersPageShowsTheOpenPort() throws Exception {
        CurlExample list = (CurlExample) blocks("docs/listeners.md").get(0).get(0);
        String port = Integer.toString(Listeners.uri("amqp").getPort());

        check(list.expecting(list.expected().replace("5672", port)));
    }

    @Test
    void readmeReplaysFromALogThatWasJustCreated() throws Exception {
        SharedBroker.client().createReplayLog("demonstration", Map.of("maxSpoolUsage", 20));
        SharedBroker.client().publish("quakes/us/earthquake/minor", "{}");
        for (int i = 0; i < 39; i++) {
            SharedBroker.client().publish("quakes/" + (i % 2 == 0 ? "us" : "ak") + "/earthquake/strong", "{}");
        }

        runPage("README.md");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(Api.depth("audit")).isEqualTo(39));
    }

    @Test
    void failsWhenAPageShowsAWrongResponse() {
        List<CurlExample> block = blocks("docs/snapshots.md").get(2).stream()
                .map(CurlExample.class::cast)
                .toList();
        CurlExample publish = block.get(0);
        CurlExample read = block.get(block.size() - 1);

        assertThatThrownBy(() -> check(publish.expecting(read.expected())))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("SNAPSHOT");
    }

    @Test
    void failsWhenAPageShowsAWrongOutput() {
        Example publish = blocks("docs/snapshots.md").get(0).get(0);

        assertThatThrownBy(() -> check(publish.expecting("Published 2 messages to …")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Published 1 message");
    }

    /** Creates the tutorial's queues and replay log. */
    private static void defineShop() {
        String definitions = ManualPage.named("tutorial.md").code("json").get(0);
        new Cli("admin").pipe(definitions, "definitions apply - --yes").ok();
    }

    private static void purgeDeadLetters() {
        new Cli("admin").run("queue purge #DEAD_MSG_QUEUE --yes").ok();
    }

    private static List<List<Example>> blocks(String page) {
        List<List<Example>> blocks = PageExamples.of(page);
        assertThat(blocks).as("examples in " + page).isNotEmpty();
        return blocks;
    }

    private void runPage(String page) throws Exception {
        for (List<Example> block : blocks(page)) {
            run(block);
        }
    }

    private void run(List<Example> block) throws Exception {
        for (Example example : block) {
            if (example.onlyReads()) {
                // Reads observe asynchronous effects, such as a replay or a bean that resumes.
                await().atMost(TIMEOUT).pollDelay(Duration.ZERO).untilAsserted(() -> check(example));
            } else {
                check(example);
            }
        }
    }

    private void check(Example example) throws Exception {
        if (example instanceof CommandExample command) {
            checkOutput(command);
        } else {
            checkResponse((CurlExample) example);
        }
    }

    private void checkOutput(CommandExample command) {
        String[] rest = command.arguments().stream()
                .skip(1)
                .map(word -> word.replace(EXAMPLE_BACKUP_TIME, backupTime))
                .map(word -> word.replace("owner=app", "owner=client"))
                .toArray(String[]::new);
        String output = new Cli("admin").run(command.arguments().get(0), rest).ok();
        if (command.arguments().contains("--json")) {
            assertContains(json(output), json(command.expected()), command.line() + " printed " + output);
        } else if (!command.expected().isEmpty()) {
            new ShownOutput(command.expected()).assertMatches(output, command.line());
            // An ellipsis must not hide a row.
            assertThat(output.lines())
                    .as(command.line())
                    .hasSameSizeAs(command.expected().lines().toList());
        }
    }

    private void checkResponse(CurlExample example) throws Exception {
        Result result = call(example);
        String exchange = example.line() + " returned " + result.body();
        assertThat(result.status()).as(exchange).isBetween(200, 299);
        assertThat(result.body()).as(exchange).doesNotContain("\"messages\":[]", "\"gone\"");
        if (!example.expected().isEmpty()) {
            assertContains(json(result.body()), json(example.expected()), exchange);
        }
        if (!example.capturedField().isEmpty()) {
            JsonObject response = json(result.body()).asJsonObject();
            JsonValue value =
                    response.getOrDefault("data", response).asJsonObject().get(example.capturedField());
            captured.put(
                    example.capturedField(),
                    value instanceof JsonString text ? text.getString() : String.valueOf(value));
        }
    }

    /** An excerpt may omit fields of objects, but no elements of arrays. */
    private static void assertContains(JsonValue actual, JsonValue excerpt, String exchange) {
        if (excerpt instanceof JsonObject fields && actual instanceof JsonObject object) {
            fields.forEach((name, value) -> assertContains(object.getOrDefault(name, JsonValue.NULL), value, exchange));
        } else if (excerpt instanceof JsonArray elements && actual instanceof JsonArray array) {
            assertThat(array).as(exchange).hasSameSizeAs(elements);
            for (int i = 0; i < elements.size(); i++) {
                assertContains(array.get(i), elements.get(i), exchange);
            }
        } else {
            assertThat(actual).as(exchange).isEqualTo(excerpt);
        }
    }

    private static JsonValue json(String text) {
        return Json.createReader(new StringReader(text)).readValue();
    }

    /** A response. The body of an event stream is not read. */
    private record Result(int status, String body) {}

    private Result call(CurlExample example) throws IOException, InterruptedException {
        String address = example.address(captured)
                .replaceFirst("http://localhost:8080/reprise/", Api.root().toString())
                .replace(EXAMPLE_ACTIVATION, activation);
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address))
                .method(example.verb(), BodyPublishers.ofString(example.body()))
                .header("Authorization", as(user(example)).authorization());
        for (int i = 0; i < example.headers().size(); i += 2) {
            request.header(example.headers().get(i), example.headers().get(i + 1));
        }
        HttpResponse<InputStream> response = HTTP.send(request.build(), BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            String text = example.isStream() ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8);
            return new Result(response.statusCode(), text);
        }
    }

    /** Maps the pages' user {@code app} to the test user {@code client}. */
    private static String user(CurlExample example) {
        return example.user().equals("app") ? "client" : example.user();
    }
}
