package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.testing.Samples;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.FilterSet;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Publishes, evicts and reconnects at random between any two events of a subscriber whose pages and buffer are tiny. Each start must show
 * the subjects as they were at its position, and every later message must follow in order until the next resynchronisation.
 */
class PagedStreamTest {
    private static final List<String> FILTERS = List.of(">", "a/>", "*/1", "a/1 b/2", "b/1* a/* c/3 */2");

    @Test
    void subscriberIsExactAtEveryPosition() {
        for (long seed = Seeds.seed(), end = seed + Samples.of(400); seed < end; seed++) {
            try {
                new Run(new Random(seed)).run();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private record Sent(long msgId, String topic, boolean retained) {}

    private static final class Run {
        private final Random random;
        private final LiveEngineFixture fixture;
        private final String[] filters;
        private final List<Sent> matching = new ArrayList<>();
        private final Set<Long> history = new HashSet<>();
        private final Map<String, Long> snapshots = new HashMap<>();

        private LiveSubscription subscription;
        private long positionMsgId = -1;
        private boolean hasBegun;
        private boolean isInSync;

        Run(Random random) {
            this.random = random;
            fixture = new LiveEngineFixture(Inbox.Bounds.DEFAULT, 1 + random.nextInt(6));
            fixture.set(VpnAttributes.MAX_CACHED_MESSAGES, (long) random.nextInt(6));
            filters = FILTERS.get(random.nextInt(FILTERS.size())).split(" ");
            publish(40);
            subscription = subscribe();
        }

        void run() {
            for (int step = 0; step < 200; step++) {
                switch (random.nextInt(20)) {
                    case 0 -> publish(random.nextInt(30));
                    case 1, 2, 3, 4 -> publish(1);
                    case 5 -> {
                        fixture.clock.advance(Duration.ofSeconds(random.nextInt(150)));
                        fixture.engine.evictExpired();
                    }
                    case 6 -> {
                        subscription.close();
                        publish(random.nextInt(5));
                        subscription = subscribe();
                    }
                    default -> read();
                }
            }
            // A poll can yield its thread before it has found a message.
            for (int emptyPolls = 0; emptyPolls < 20; ) {
                emptyPolls += read() ? 0 : 1;
            }
            assertThat(hasBegun).isTrue();
            assertThat(missed(Long.MAX_VALUE)).isEmpty();
        }

        private void publish(int count) {
            for (int i = 0; i < count; i++) {
                Sent sent = new Sent(
                        fixture.state.lastMsgId() + 1,
                        "abc".charAt(random.nextInt(3)) + "/" + random.nextInt(1 + random.nextInt(14)),
                        random.nextInt(3) == 0);
                fixture.publish(sent.topic(), "" + sent.msgId(), sent.retained());
                if (new FilterSet(TestVpn.filters(filters)).matches(TopicName.of(sent.topic()))) {
                    matching.add(sent);
                }
            }
            fixture.executor.runAll();
        }

        private LiveSubscription subscribe() {
            hasBegun = false;
            isInSync = false;
            snapshots.clear();
            LiveStart start = positionMsgId < 0 ? new LiveStart.Snapshot() : new LiveStart.AfterMessage(positionMsgId);
            return fixture.subscribe(
                    LiveEngineFixture.bounded(LiveEngineFixture.request(start, filters), 1 + random.nextInt(5), 1_000),
                    () -> {});
        }

        private boolean read() {
            LiveEvent event = subscription.poll();
            if (event instanceof LiveEvent.Received received) {
                checkMessage(received, Long.parseLong(LiveEngineFixture.text(received)));
            } else if (event instanceof LiveEvent.Recovered recovered) {
                isInSync = recovered.complete();
                fixture.engine.takeHistoryChanges().forEach(history::add, history::remove);
                assertThat(isInSync || !history.containsAll(missed(Long.MAX_VALUE)))
                        .as("a reason to resynchronise")
                        .isTrue();
            } else if (event instanceof LiveEvent.Begun begun) {
                checkStart(begun.covers());
            } else {
                assertThat(subscription.isEnded()).isFalse();
                long idle = subscription.idlePosition().orElse(-1);
                assertThat(missed(idle)).isEmpty();
                positionMsgId = Math.max(positionMsgId, idle);
            }
            return event != null;
        }

        private void checkMessage(LiveEvent.Received received, long msgId) {
            if (received.type() == LiveMessageType.SNAPSHOT) {
                Long earlier =
                        snapshots.put(received.message().message().topic().text(), msgId);
                assertThat(earlier == null || (positionMsgId >= 0 && earlier < msgId))
                        .as("only a resynchronisation repeats a subject, with a newer snapshot")
                        .isTrue();
                return;
            }
            assertThat(received.type()).isEqualTo(hasBegun ? LiveMessageType.UPDATE : LiveMessageType.RECOVERED);
            assertThat(missed(msgId)).isEqualTo(List.of(msgId));
            assertThat(received.covers()).hasValue(msgId);
            positionMsgId = msgId;
        }

        private void checkStart(long msgId) {
            Map<String, Long> expected = new HashMap<>();
            if (isInSync) {
                assertThat(missed(msgId)).isEmpty();
            } else {
                matching.stream()
                        .filter(sent -> sent.retained() && sent.msgId() <= msgId)
                        .forEach(sent -> expected.put(sent.topic(), sent.msgId()));
            }
            assertThat(snapshots).isEqualTo(expected);
            snapshots.clear();
            positionMsgId = msgId;
            hasBegun = true;
            isInSync = true;
        }

        private List<Long> missed(long throughMsgId) {
            return matching.stream()
                    .map(Sent::msgId)
                    .filter(id -> id > positionMsgId && id <= throughMsgId)
                    .toList();
        }
    }
}
