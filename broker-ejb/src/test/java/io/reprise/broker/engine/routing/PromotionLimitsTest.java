package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import org.junit.jupiter.api.Test;

/** Tests the direct messages that match an endpoint but cannot be stored on it at once. */
class PromotionLimitsTest extends QueueFixture {

    @Test
    void aMessageThatExceedsHalfOfADatabasePacketIsDiscardedAndCounted() {
        publishDirect((int) broker.rows().maxRowBytes() / 2);

        assertThat(discards()).isOne();
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void aMessageWithoutRoomInTheReplayLogIsDiscardedAndCounted() {
        new ReplayLogFixture(broker).create(1);
        broker.reserveLogSpace(990_000);

        publishDirect(20_000);

        soon().until(() -> discards() == 1);
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void aMessageWaitsForTheNextEntryIfTrimmingThenMakesRoom() {
        new ReplayLogFixture(broker).create(1);
        broker.reserveLogSpace(990_000);
        ScriptedStore.Gate gate = broker.holdCommitter();

        publishDirect(6_000);
        publishDirect(6_000);
        gate.open();

        soon().until(() -> broker.spooled("q") == 2);
        assertThat(discards()).isZero();
    }

    @Test
    void anMqttSessionGetsNoDirectMessageThatAnotherQueueStores() {
        String session = EndpointName.ofMqttSession("device").text();
        broker.createQueue(session, "t");

        publishDirect(1);
        soon().until(() -> broker.spooled("q") == 1);
        publish("guaranteed");

        assertThat(drain(session)).containsExactly("guaranteed");
    }

    private void publishDirect(int bodyBytes) {
        broker.vpn
                .live()
                .publish(Message.to(TopicName.of("t"))
                        .deliveryMode(DeliveryMode.DIRECT)
                        .bytes(new byte[bodyBytes])
                        .build());
    }

    private long discards() {
        return broker.vpn.live().statistics().promotionDiscards();
    }
}
