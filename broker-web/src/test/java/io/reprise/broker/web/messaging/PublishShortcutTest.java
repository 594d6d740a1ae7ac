package io.reprise.broker.web.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.MessageDocument;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends each request twice. A weight in {@code Accept} makes the second one go through Jakarta REST. */
class PublishShortcutTest {
    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    @Test
    void saysThatAQueueDidNotKeepAMessage() {
        server.engine().changeEndpoint(EndpointKind.QUEUE, "q", Map.of("selector", "JMSPriority = 7"));

        for (String accept : List.of("*/*", "*/*;q=0.5")) {
            assertThat(post("client", "default/QUEUE/q", "Solace-Priority", "1", accept)
                            .json())
                    .containsEntry("discarded", JsonValue.TRUE);
            assertThat(post("client", "default/QUEUE/q", "Solace-Priority", "7", accept)
                            .json())
                    .containsOnlyKeys("msgId");
            assertThat(post("client", "default/TOPIC/none", "Solace-Priority", "7", accept)
                            .json())
                    .containsOnlyKeys("msgId");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "client, default/QUEUE/q, Solace-Priority, 7, 200",
        "client, default/TOPIC/a/b.c/consumers, Solace-User-Property-n, 5; type=int8, 200",
        "client, default/TOPIC/a, Solace-Delivery-Mode, Direct, 200",
        "client, default/TOPIC/a, Content-Type, text/plain; charset=UTF-8, 200",
        "client, default/TOPIC/a, Content-Type, application/cloudevents+json, 400",
        "client, default/TOPIC/a, Solace-Priority, high, 400",
        "client, default/TOPIC/a, ce-id, 1, 400",
        "client, default/TOPIC/a, If-Match, *, 400",
        "client, default/TOPIC/a?x=1, Solace-Priority, 7, 400",
        "client, default/QUEUE/no%2Fsuch, Solace-Priority, 7, 404",
        "client, missing/QUEUE/q, Solace-Priority, 7, 404",
        "monitor, default/QUEUE/q, Solace-Priority, 7, 403"
    })
    void answersAndPublishesAsTheResourceDoes(String user, String path, String header, String value, int status) {
        TestResponse shortcut = post(user, path, header, value, "*/*");
        TestResponse resource = post(user, path, header, value, "*/*;q=0.5");

        assertThat(shortcut.status()).isEqualTo(status).isEqualTo(resource.status());
        assertThat(withoutId(shortcut)).isEqualTo(withoutId(resource));
        assertThat(shortcut.header("Content-Type")).isEqualTo(resource.header("Content-Type"));
        List<Message> published = new ArrayList<>(server.engine().published());
        published.addAll(server.engine().publishedDirect());
        assertThat(published).hasSizeGreaterThanOrEqualTo(status == 200 ? 2 : 0);
        assertThat(published.stream().map(MessageDocument::write).distinct()).hasSizeLessThan(2);
    }

    @ParameterizedTest
    @CsvSource({"BACK_PRESSURE, 503", "NOT_FOUND, 404", "OUTCOME_UNKNOWN, 504"})
    void reportsAFailedCommitAsTheResourceDoes(ErrorCode code, int status) {
        server.engine()
                .failCommits(
                        code == ErrorCode.OUTCOME_UNKNOWN
                                ? new CommitOutcome.Unknown("the cause")
                                : new CommitOutcome.Rejected(code, "the cause"));

        TestResponse shortcut = post("client", "default/QUEUE/q", "Solace-Priority", "7", "*/*");
        TestResponse resource = post("client", "default/QUEUE/q", "Solace-Priority", "7", "*/*;q=0.5");

        assertThat(shortcut.status()).isEqualTo(status);
        assertThat(shortcut.text()).contains("the cause").isEqualTo(resource.text());
        for (String header : List.of("Content-Type", "Cache-Control", "Retry-After")) {
            assertThat(shortcut.header(header)).as(header).isEqualTo(resource.header(header));
        }
    }

    @Test
    void noThreadWaitsForTheCommitAndTheBodyIsChargedUntilTheAnswer() {
        CompletableFuture<CommitOutcome> outcome = new CompletableFuture<>();
        server.spy().intercept(VpnSpi.class, "submit", call -> new PendingOutcome() {
            @Override
            public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
                whenSettled(executor, listener);
            }

            @Override
            public CommitOutcome await() {
                throw new IllegalStateException("A thread waits for the commit");
            }

            @Override
            public void whenSettled(Executor executor, Consumer<CommitOutcome> listener) {
                var unused = outcome.thenAcceptAsync(listener, executor);
            }
        });
        MemoryBudget memory = MemoryBudget.of(server.broker());

        CompletableFuture<TestResponse> response =
                CompletableFuture.supplyAsync(() -> post("client", "default/QUEUE/q", "Solace-Priority", "7", "*/*"));
        await().until(() -> outcome.getNumberOfDependents() == 1 || response.isDone());
        assertThat(response).isNotDone();
        assertThat(memory.usedBytes(MemoryUse.INBOUND)).isPositive();

        outcome.complete(new CommitOutcome.Stored(42, 1));
        assertThat(response.join().text()).isEqualTo("{\"msgId\":42}");
        await().until(() -> memory.usedBytes(MemoryUse.INBOUND) == 0);
    }

    @Test
    void onlyTheResourceCallsTheSingleton() {
        post("client", "default/QUEUE/q", "Solace-Priority", "7", "*/*");
        assertThat(server.spy().calls(RoutingSpi.class, "connect")).isEmpty();

        post("client", "default/QUEUE/q", "Solace-Priority", "7", "*/*;q=0.5");
        assertThat(server.spy().calls(RoutingSpi.class, "connect")).hasSize(1);
    }

    private TestResponse post(String user, String path, String header, String value, String accept) {
        return server.as(user)
                .post("rest/v1/" + path, "text", header, value, "Accept", accept, "Solace-Message-ID", "same");
    }

    private static String withoutId(TestResponse response) {
        return response.text().replaceFirst("\"msgId\":\\d+", "\"msgId\"");
    }
}
