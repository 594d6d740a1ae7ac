package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a replay reports about messages that fail again. */
class ReplayResultTest {
    private TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    private EndpointMessages messages(String queue) {
        return broker.administration.messages(EndpointKind.QUEUE, queue);
    }

    private static ReplayStatus status(TestClient client) {
        return client.replay().status(MANAGEMENT, EndpointKind.QUEUE, "q");
    }

    private static void replay(TestClient client) {
        client.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));
        await().until(() -> status(client).state() == ReplayState.PENDING_COMPLETE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void countsUnconsumedCopiesAcrossARestartAndFindsTheTwins(boolean checkpoint) {
        ReplayLogs.enable(broker);
        broker.createQueue("q", "t");
        broker.createQueue("other", "t");
        for (int n = 1; n <= 4; n++) {
            broker.publish(Message.to(TopicName.of("t"))
                            .property("n", n)
                            .text("m")
                            .build())
                    .orThrow();
        }
        messages("q").deadLetter("n = 1");
        messages("other").deadLetter("n = 2");

        replay(broker);
        messages("q").deadLetter("n <= 2");
        messages("q").delete("n = 3");
        broker.acknowledge(TestVpn.next(broker.consume("q")));
        if (checkpoint) {
            broker.checkpointWholeLog();
        }
        broker = broker.restarted();

        assertThat(status(broker))
                .extracting(ReplayStatus::deadLetteredMsgs, ReplayStatus::discardedMsgs)
                .containsExactly(2L, 1L);
        assertThat(messages("#DEAD_MSG_QUEUE").twinsOf(List.of(5L, 6L, 7L))).isEqualTo(Map.of(5L, 7L, 7L, 5L));
        replay(broker);
        assertThat(status(broker).deadLetteredMsgs()).isZero();
    }

    @Test
    void anotherNodeCountsDeadLettersAndTheirTwins() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            BrokerSpi other =
                    cluster.node(cluster.node(0).owns("default") ? 1 : 0).broker();
            AdministrationSpi vpn = other.administration("default");
            ReplayLogs.enable(vpn);
            vpn.createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("t"));
            other.vpn("default")
                    .commit(WorkUnit.publishing(TestVpn.message("t", "m")))
                    .orThrow();
            replay(TestClient.of(other));
            await().until(() -> vpn.messages(EndpointKind.QUEUE, "q").deadLetter("") == 1);
            replay(TestClient.of(other));
            await().until(() -> vpn.messages(EndpointKind.QUEUE, "q").deadLetter("") == 1);

            await().until(() -> status(TestClient.of(other)).deadLetteredMsgs() == 1);
            EndpointMessages dead = vpn.messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE");
            assertThat(dead.twinsOf(
                            dead.after(0, 9).stream().map(MessageView::msgId).toList()))
                    .hasSize(2);
        }
    }
}
