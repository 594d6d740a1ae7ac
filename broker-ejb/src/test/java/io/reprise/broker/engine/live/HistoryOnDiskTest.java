package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.maintenance.Storage;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the storage of the history, the recent messages that are kept for reconnecting topic subscribers. It keeps only its own
 * messages in the database log, and a restart rebuilds it although the commits between them were deleted [LOG.md L28].
 */
class HistoryOnDiskTest {
    private static final String QUEUE = TopicName.QUEUE_PREFIX + "q";
    private static final String LARGE = "x".repeat(400_000);

    private TestVpn broker = TestVpn.start();

    @BeforeEach
    void createQueue() {
        broker.createQueue("q");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void historyOfAnIdleTopicSurvivesRestartsAndKeepsNoOtherMessagesOnDisk() {
        long first = publish("quiet", "one");
        passThroughTheQueue();
        broker.vpn
                .commit(new WorkUnit().publish(TestVpn.message(QUEUE, LARGE)).publish(TestVpn.message("quiet", "two")))
                .orThrow();
        passThroughTheQueue();

        for (int restarts = 0; restarts < 2; restarts++) {
            assertThat(Storage.assertBound(broker).storedBytes()).isLessThan(2_000);
            broker = broker.restarted();
        }
        publish("quiet", "three");

        assertThat(receivedEvents(new LiveStart.History(5), "quiet")).containsExactly("1 one", "2 two", "3 three");
        assertThat(receivedEvents(new LiveStart.AfterMessage(first), "quiet"))
                .containsExactly("2 two", "3 three", "SYNC");
    }

    @Test
    void aLowerLimitFreesTheHistoryOfAnIdleTopic() {
        publish("idle", LARGE);
        publish("idle", "newest");
        assertThat(Storage.assertBound(broker).storedBytes()).isGreaterThan(2_000);

        set(VpnAttributes.MAX_CACHED_MESSAGES, 1);

        assertThat(Storage.assertBound(broker).storedBytes()).isLessThan(2_000);
    }

    @Test
    void subscriberIsNotifiedOfMessagesEvictedBeforeTheRestart() {
        set(VpnAttributes.MAX_CACHED_MESSAGES, 2);
        long first = publish("quiet", "one");
        for (int i = 0; i < 5; i++) {
            publish("busy", LARGE);
        }
        long evicted = publish("busy", LARGE);
        publish("busy", "seven");
        publish("busy", "eight");
        assertThat(Storage.assertBound(broker).storedBytes()).isLessThan(2_000);

        broker = broker.restarted();

        assertThat(receivedEvents(new LiveStart.AfterMessage(first), ">")).containsExactly("RESYNC");
        assertThat(receivedEvents(new LiveStart.AfterMessage(evicted), ">"))
                .containsExactly("7 seven", "8 eight", "SYNC");
        assertThat(receivedEvents(new LiveStart.History(5), "quiet")).containsExactly("1 one");
    }

    @Test
    void topicStartsANewSequenceIfItsLastMessageWasDeletedFromDisk() {
        set(VpnAttributes.MAX_CACHE_BYTES, 500_000);
        broker.administration.addSubscription(EndpointKind.QUEUE, "q", TopicFilter.of("subject"));
        publish("subject", "stays on the queue");
        broker.administration.removeSubscription(EndpointKind.QUEUE, "q", TopicFilter.of("subject"));
        publish("subject", LARGE);
        publish("other", LARGE);
        Storage.assertBound(broker);

        broker = broker.restarted();
        publish("subject", "new");

        assertThat(receivedEvents(new LiveStart.History(5), "subject")).containsExactly("1 new");
    }

    @Test
    void historyLeavesTheDiskWhenItExpires() {
        for (int i = 0; i < 5; i++) {
            publish("subject", LARGE);
        }
        assertThat(Storage.assertBound(broker).storedBytes()).isGreaterThan(2_000_000);

        broker.clock.advance(Duration.ofSeconds(180));

        assertThat(Storage.assertBound(broker).storedBytes()).isLessThan(2_000);
    }

    @Test
    void largeMessageIsKeptBrieflyForASlowSubscriberWhenHistoryIsDisabled() {
        broker.withoutHistory();
        try (LiveSubscription slow = subscribe(new LiveStart.Nothing(), "subject")) {
            publish("subject", LARGE);
            for (int i = 0; i < 5; i++) {
                broker.backgroundTasks.runAll();
            }

            assertThat(receivedEvents(slow)).hasSize(1);

            broker.clock.advance(Duration.ofSeconds(15));
            assertThat(Storage.assertBound(broker).storedBytes()).isLessThan(2_000);
        }
    }

    private void passThroughTheQueue() {
        for (int i = 0; i < 5; i++) {
            publish(QUEUE, LARGE);
        }
        try (ConsumerFlow flow = broker.bind("q")) {
            broker.drain(flow.openSession());
        }
    }

    private long publish(String topic, String text) {
        return ((CommitOutcome.Stored) broker.publish(topic, text)).firstMsgId();
    }

    private void set(Attribute<Long> attribute, long value) {
        broker.administration.changeVpn(broker.administration.vpn().settings().with(attribute, value), -1);
    }

    private LiveSubscription subscribe(LiveStart start, String filter) {
        return broker.vpn.live().subscribe(LiveRequest.of(TestVpn.filters(filter), start, "test"), () -> {});
    }

    private List<String> receivedEvents(LiveStart start, String filter) {
        try (LiveSubscription subscription = subscribe(start, filter)) {
            return receivedEvents(subscription);
        }
    }

    private List<String> receivedEvents(LiveSubscription subscription) {
        broker.vpn.live().snapshot(TopicName.of("none")); // waits until all commits have been dispatched
        List<String> heard = new ArrayList<>();
        for (LiveEvent event = subscription.poll(); event != null; event = subscription.poll()) {
            if (event instanceof LiveEvent.Received received) {
                heard.add(received.message().position().seq() + " "
                        + new String(received.message().message().body(), StandardCharsets.UTF_8));
            } else if (event instanceof LiveEvent.Recovered recovered) {
                heard.add(recovered.complete() ? "SYNC" : "RESYNC");
            }
        }
        return heard;
    }
}
