package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A change of {@code reprise.mode} must not delete the messages that a replay hides on a durable subscription. A new selector must. */
class ModeChangeDuringReplayTest extends ReplayFixture {
    private static final String TOPIC = "jms.topic.prices";

    @BeforeEach
    void subscribeAfterThreeLoggedMessages() {
        broker.createQueue("other", TOPIC);
        List.of("one", "two", "three")
                .forEach(text -> broker.publish(TOPIC, text).orThrow());
        subscribe(TOPIC);
    }

    @Test
    void keepsAMessageThatIsSetAside() {
        broker.publish(TOPIC, "set aside").orThrow();
        replayUntilEmpty();

        assertChangeIsRefused();
    }

    @Test
    void keepsAMessageThatIsPostponed() {
        replayUntilEmpty();
        broker.publish(TOPIC, "held back").orThrow();

        assertChangeIsRefused();
    }

    @Test
    void aNewSelectorDropsTheHiddenMessagesLikeTheWaitingOnes() {
        broker.publish(TOPIC, "set aside").orThrow();
        replayUntilEmpty();
        broker.publish(TOPIC, "held back").orThrow();

        subscribe(TOPIC, "region = 'north'");

        assertThatThrownBy(() -> broker.replay().cancel(MANAGEMENT, TOPIC_ENDPOINT, "s"))
                .hasMessageContaining("no replay");
        assertThat(spooled()).isZero();
    }

    /** The clock stands still, so the rate allows no further copy. */
    private void replayUntilEmpty() {
        broker.backgroundTasks.holdRetries();
        broker.replay()
                .start(
                        MANAGEMENT,
                        TOPIC_ENDPOINT,
                        "s",
                        new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 1));
        broker.awaitIdle();
        broker.administration.purge(TOPIC_ENDPOINT, "s");
    }

    private void assertChangeIsRefused() {
        assertThat(spooled()).isZero();

        assertThatThrownBy(() -> subscribe("prices")).hasMessageContaining("reprise.mode");

        broker.replay().cancel(MANAGEMENT, TOPIC_ENDPOINT, "s");
        assertThat(spooled()).isEqualTo(1);
    }

    private long spooled() {
        return broker.administration.endpointStatistics(TOPIC_ENDPOINT, "s").spooledMsgCount();
    }

    private void subscribe(String topic) {
        subscribe(topic, "");
    }

    private void subscribe(String topic, String selector) {
        broker.routing()
                .subscribe(
                        Caller.management(Broker.DEFAULT_VPN),
                        new DurableSubscription(
                                "s", TopicFilter.of(topic), selector, DurableSubscription.Sharing.ANY, true));
    }
}
