package io.reprise.broker.web.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An import destroys no more than its plan has shown. */
class LossLimitTest {
    private static final String PRUNE_BOTH = "";
    private static final String LIMIT_AGE = "{'queueName':'a','maxMsgAge':'1s'},{'queueName':'b'}";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void createQueues() {
        server.engine().createEndpoint(EndpointKind.QUEUE, "a");
        server.engine().createEndpoint(EndpointKind.QUEUE, "b");
    }

    private TestResponse put(String queues, String query) {
        return server.as("admin")
                .json(
                        "PUT",
                        "SEMP/v2/config/msgVpns/default/definitions?onConflict=merge&prune=true&pruneMessages=true"
                                + query,
                        "{'definitionsVersion':2,'msgVpns':[{'msgVpnName':'default','queues':[" + queues + "]}]}");
    }

    private static String limitOf(JsonObject plan) {
        return "&lossLimit=" + plan.getString("lossLimit", "none");
    }

    private void send(String queue) {
        server.engine().publish(Message.to(TopicName.queueTopic(queue)).build());
        server.engine().advance(Duration.ofSeconds(2));
    }

    private long count(String queue) {
        return server.vpn().messages(EndpointKind.QUEUE, queue).count();
    }

    @ParameterizedTest
    @ValueSource(strings = {PRUNE_BOTH, LIMIT_AGE})
    void aLateMessageRefusesTheImportAndARunningSenderDoesSoOnlyOnce(String queues) {
        JsonObject first = put(queues, "&dryRun=true").data();
        send("a");

        TestResponse refused = put(queues, limitOf(first));

        assertThat(refused.status()).as(refused.text()).isEqualTo(412);
        assertThat(refused.text()).contains("losses have grown", "1 message");
        assertThat(count("a")).isOne();
        JsonObject second = put(queues, "&dryRun=true" + limitOf(first)).data();
        assertThat(first.getBoolean("lossesGrown")).isFalse();
        assertThat(second.getBoolean("lossesGrown")).isTrue();
        assertThat(second.getJsonArray("losses").toString()).contains("Whatever else arrives there is lost too.");
        send("a");
        assertThat(put(queues, limitOf(second)).data().getBoolean("applied")).isTrue();
    }

    @Test
    void aLossThatHasShrunkIsAcceptedButDoesNotHideAnother() {
        send("a");
        send("a");
        JsonObject plan = put(PRUNE_BOTH, "&dryRun=true").data();
        server.vpn().messages(EndpointKind.QUEUE, "a").delete("");
        send("a");
        send("b");

        assertThat(put(PRUNE_BOTH, limitOf(plan)).status()).isEqualTo(412);

        server.vpn().messages(EndpointKind.QUEUE, "b").delete("");
        assertThat(put(PRUNE_BOTH, limitOf(plan)).data().getBoolean("applied")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "0123abcd.x", "0123abcd.1_", "0123abcd.99999999999999999999"})
    void aLimitThatNoPlanHasReturnedIsRefused(String limit) {
        TestResponse refused = put(PRUNE_BOTH, "&lossLimit=" + limit);

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("lossLimit");
        assertThat(server.vpn().endpoint(EndpointKind.QUEUE, "a")).isPresent();
    }
}
