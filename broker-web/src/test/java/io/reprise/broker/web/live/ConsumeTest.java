package io.reprise.broker.web.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code GET /rest/consume}, which returns a topic's snapshot (last retained message) or history (see docs/live-http.md). */
class ConsumeTest {
    private static final String CONSUME = "rest/consume?subject=/a";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final Subjects subjects = new Subjects(server.engine());

    @Test
    void returnsTheSnapshotWithItsOwnPositionAndThatOfTheLatestMessage() {
        String snapshot = subjects.publishSnapshotBehindHead();

        TestResponse answer = server.as("client").get(CONSUME);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Cache-Control")).isEqualTo("no-store");
        assertThat(answer.text()).isEqualTo("{\"subject\":\"/a\",\"messages\":[{" + snapshot + "}]}");
    }

    @ParameterizedTest
    @CsvSource({"rest/consume?subject=/none", "rest/consume?subject=/none&history=0", "rest/consume?subject=/w/*"})
    void returnsAnEmptyListWithoutASnapshot(String path) {
        TestResponse answer = server.as("client").get(path);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.json().getJsonArray("messages")).isEmpty();
        assertThat(subjects.subscriptions()).isEmpty();
    }

    @Test
    void returnsBinaryContentAsBase64WithAnEncodingField() {
        Message direct = Message.to(TopicName.of("/a"))
                .deliveryMode(DeliveryMode.DIRECT)
                .contentType("image/png")
                .retained(true)
                .bytes(new byte[] {1, -1})
                .build();
        subjects.live().publish(direct);

        TestResponse answer = server.as("client").get(CONSUME);

        assertThat(answer.text())
                .contains("\"content\":\"Af8=\",\"encoding\":\"base64\",\"content_type\":\"image/png\"")
                .contains("\"closure\":\"1700000000123\"", "\"retained\":true", "\"qos\":\"STANDARD\"")
                .doesNotContain("head_seq");
    }

    @Test
    void returnsTheNewestHistoryMessages() {
        subjects.publish("/a", "0", "1", "2");
        server.spy().intercept(LiveSubjects.class, "subscribe", call -> {
            Object subscription = call.proceed();
            subjects.publish("/a", "an update that is not part of the history");
            return subscription;
        });

        TestResponse answer = server.as("client").get(CONSUME + "&history=2");

        assertThat(answer.json().getJsonArray("messages"))
                .extracting(message -> message.asJsonObject().getString("message_type")
                        + message.asJsonObject().getString("content"))
                .containsExactly("HISTORICAL1", "HISTORICAL2");
        assertThat(answer.json().containsKey("status")).isFalse();
        Subjects.RecordedSubscription subscription = subjects.subscriptions().get(0);
        assertThat(subscription.request().start()).isEqualTo(new LiveStart.History(2));
        assertThat(subscription.isClosed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, DATA_SYNC", "false, DATA_RESYNC"})
    void returnsMessagesAfterAPositionWithTheSyncStatus(boolean complete, String status) {
        subjects.publish("/a", "1", "2", "3");
        long epoch = subjects.epoch("/a");
        if (!complete) {
            subjects.expireHistory();
        }

        TestResponse answer = server.as("client").get(CONSUME + "&epoch=" + epoch + "&seq=2");

        assertThat(answer.json().getJsonArray("messages")).hasSize(1);
        assertThat(answer.json().getString("status")).isEqualTo(status);
        assertThat(subjects.subscriptions().get(0).request().start())
                .isEqualTo(new LiveStart.AfterPosition(new SubjectPosition(epoch, 2)));
    }

    @Test
    void waitsForInitialMessagesThatAreNotReadyYet() throws Exception {
        subjects.publish("/a", "1");
        server.spy().intercept(LiveSubscription.class, "poll", call -> {
            server.spy().restore(LiveSubscription.class, "poll");
            return null;
        });

        TestResponse answer = server.as("client").get(CONSUME + "&history=5");

        assertThat(answer.json().getJsonArray("messages")).hasSize(1);
    }

    @Test
    void answers503WhenTheVpnGoesDownMeanwhile() {
        server.spy().intercept(LiveSubscription.class, "poll", call -> {
            subjects.subscriptions().get(0).end("the VPN went down");
            ((LiveSubscription) call.target()).close(); // discards the events that were ready
            return call.proceed();
        });

        TestResponse answer = server.as("client").get(CONSUME + "&history=5");

        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.json().getString("detail")).contains("the VPN went down");
        assertThat(subjects.subscriptions().get(0).isClosed()).isTrue();
    }

    @Test
    void answers503WhileTheVpnIsNotServed() {
        server.broker().close(Duration.ZERO);

        assertThat(server.as("client").get(CONSUME).status()).isEqualTo(503);
        assertThat(server.as("client").get(CONSUME + "&history=1").status()).isEqualTo(503);
    }

    @Test
    void oversizeResponseIsRejectedWith413() {
        byte[] large = new byte[SubjectContent.MAX_BYTES / 3 + 1];
        Message message = Message.to(TopicName.of("/a")).bytes(large).build();
        server.vpn()
                .changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.MAX_CACHE_BYTES, 2L * SubjectContent.MAX_BYTES), -1);
        for (int i = 0; i < 3; i++) {
            server.engine().publish(message);
        }

        TestResponse answer = server.as("client").get(CONSUME + "&history=3");

        assertThat(answer.status()).isEqualTo(413);
        assertThat(answer.json().getString("detail")).contains("/rest/subscribe");
        assertThat(subjects.subscriptions().get(0).isClosed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rest/consume                                     | 400 missing-parameter
            rest/consume?subject=%23P2P                      | 400 invalid-topic
            rest/consume?subject=/a/*&history=1              | 400 invalid-topic
            rest/consume?subject=/a/%3E&epoch=1&seq=1        | 400 invalid-topic
            rest/consume?subject=/a&history=-1               | 400 invalid-parameter
            rest/consume?subject=/a&history=many             | 400 invalid-parameter
            rest/consume?subject=/a&history=2147483648       | 400 invalid-parameter
            rest/consume?subject=/a&epoch=1                  | 400 missing-parameter
            rest/consume?subject=/a&seq=1                    | 400 missing-parameter
            rest/consume?subject=/a&epoch=-1&seq=1           | 400 invalid-parameter
            rest/consume?subject=/a&epoch=1&seq=1&history=1  | 400 invalid-parameter
            rest/consume?subject=/a&limit=1                  | 400 invalid-parameter
            rest/consume?subject=/a&vpn=none                 | 404 not-found
            """)
    void invalidRequestIsRejectedWithAProblemDocument(String path, String problem) {
        TestResponse answer = server.as("client").get(path);

        assertThat(answer.status() + " " + answer.json().getString("code"))
                .as(answer.text())
                .isEqualTo(problem);
        assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(subjects.subscriptions()).isEmpty();
    }

    @Test
    void requiresTheClientOrAdminRole() {
        assertThat(server.as("admin").get(CONSUME).status()).isEqualTo(200);
        assertThat(server.as("monitor").get(CONSUME).status()).isEqualTo(403);
        assertThat(server.as("guest").get(CONSUME).status()).isEqualTo(403);
    }
}
