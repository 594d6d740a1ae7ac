package io.reprise.broker.web.receive;

import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static io.reprise.broker.web.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The client side of one user's HTTP consumer on a queue, by default {@code q}. */
record ReceivingClient(HttpServer server, String user, String path) {
    static final String CONSUMERS = "rest/v1/default/QUEUE/q/consumers";

    /** Creates a consumer. The options are JSON, written with ' in place of each double quote. */
    static ReceivingClient of(HttpServer server, String user, String options) {
        return of(server, user, "q", options);
    }

    static ReceivingClient of(HttpServer server, String user, String queue, String options) {
        String consumers = CONSUMERS.replace("/q/", "/" + queue + "/");
        TestResponse created = server.as(user).json("POST", consumers, options);
        assertThat(created.status()).as(created.text()).isEqualTo(201);
        return new ReceivingClient(
                server, user, consumers + "/" + created.json().getString("consumerId"));
    }

    static void put(HttpServer server, String... texts) {
        for (String text : texts) {
            server.queue().put(Message.to(TopicName.of("t")).text(text).build());
        }
    }

    TestResponse receive(String request) {
        return server.as(user).json("POST", path + "/messages", request);
    }

    /** Starts a receive and returns once it is waiting on the server. The future fails if no response arrives. */
    CompletableFuture<TestResponse> startWaitingReceive(String request) {
        CompletableFuture<TestResponse> answer = receiveAsync(request);
        await().until(() -> server.queue().waiting() == 1);
        return answer;
    }

    /** Starts a receive on another thread. */
    CompletableFuture<TestResponse> receiveAsync(String request) {
        return CompletableFuture.supplyAsync(() -> receive(request)).orTimeout(SOON_SECONDS, TimeUnit.SECONDS);
    }

    TestResponse unsettled() {
        return server.as(user).get(path + "/messages");
    }

    TestResponse settle(String request) {
        return server.as(user).json("POST", path + "/settlements", request);
    }

    TestResponse delete() {
        return server.as(user).delete(path);
    }

    /** Returns the token and body of each message, e.g. {@code 1=a}. */
    static List<String> messages(TestResponse answer) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer.json().getJsonArray("messages").getValuesAs(JsonObject.class).stream()
                .map(message -> message.getString("token") + "=" + message.getString("body"))
                .toList();
    }

    static JsonObject singleMessage(TestResponse answer) {
        assertThat(answer.json().getJsonArray("messages")).as(answer.text()).hasSize(1);
        return answer.json().getJsonArray("messages").getJsonObject(0);
    }

    static void assertProblem(TestResponse answer, int status, String code) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(answer.json().getString("code")).isEqualTo(code);
    }
}
