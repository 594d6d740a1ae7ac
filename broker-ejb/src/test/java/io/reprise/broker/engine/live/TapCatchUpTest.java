package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.testing.Samples;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Publishes, drops the buffer, evicts and changes filters at random between any two reads of a tap whose pages are tiny. The tap must deliver
 * what it was offered at most once and in order, and may skip only a dropped message that is neither in the history nor a snapshot.
 */
class TapCatchUpTest {
    private static final List<TopicFilter> FILTERS = TestVpn.filters("a/>", "*/1", "b/2", "b/*", "c/0");

    @Test
    void tapDeliversWhatTheBrokerStillHasAndCountsTheRest() {
        for (long seed = Seeds.seed(), end = seed + Samples.of(800); seed < end; seed++) {
            try {
                new Run(new Random(seed)).run();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    /** @param filters those that selected it, and have not been removed */
    private record Offered(int number, long msgId, String topic, List<TopicFilter> filters) {}

    private record Change(int afterNumber, LiveTap.Snapshots snapshots) {}

    private static final class Run {
        private final Random random;
        private final LiveEngineFixture fixture;
        private final Tap tap;
        private final List<TopicFilter> all = new ArrayList<>();
        private final List<TopicFilter> directOnly = new ArrayList<>();
        private final Deque<Offered> offered = new ArrayDeque<>();
        private final Deque<Change> changes = new ArrayDeque<>();
        private final Map<String, Integer> retained = new HashMap<>();
        private int lastNumber;
        private int droppedThroughNumber;
        private int lost;
        private boolean isSignalled;

        Run(Random random) {
            this.random = random;
            fixture = new LiveEngineFixture(Inbox.Bounds.DEFAULT, 1 + random.nextInt(6));
            fixture.set(VpnAttributes.MAX_CACHED_MESSAGES, (long) random.nextInt(4));
            fixture.set(VpnAttributes.MAX_SNAPSHOTS, 2L);
            tap = fixture.engine.openTap(
                    () -> isSignalled = true, ClientCounters.ANONYMOUS, filter -> {}, filters -> {});
        }

        void run() {
            for (int step = 0; step < 300; step++) {
                switch (random.nextInt(16)) {
                    case 0, 1, 2 -> IntStream.range(0, random.nextInt(12)).forEach(i -> publish());
                    case 3 -> {
                        tap.dropDirect();
                        droppedThroughNumber = lastNumber;
                    }
                    case 4 -> {
                        fixture.clock.advance(Duration.ofSeconds(random.nextInt(150)));
                        fixture.engine.evictExpired();
                        fixture.reclaim();
                    }
                    case 5 -> fixture.engine.flush();
                    case 6 -> change(FILTERS.get(random.nextInt(FILTERS.size())));
                    default -> read();
                }
                fixture.executor.runAll();
            }
            boolean hasMore = true;
            while (hasMore) {
                hasMore = read();
            }
            assertThat(fixture.statistics().directDiscards()).isEqualTo(lost);
            assertThat(fixture.memory.usedBytes(MemoryUse.LIVE)).isZero();
        }

        private void publish() {
            String topic = "abc".charAt(random.nextInt(3)) + "/" + random.nextInt(4);
            boolean retains = random.nextBoolean();
            List<TopicFilter> filters = new ArrayList<>(all);
            long msgId = 0;
            lastNumber++;
            if (random.nextBoolean()) {
                msgId = fixture.publish(topic, "" + lastNumber, retains);
            } else {
                fixture.publishDirect(topic, "" + lastNumber, retains);
                filters.addAll(directOnly);
            }
            if (retains) {
                retained.put(topic, lastNumber);
            }
            filters.removeIf(filter -> !filter.matches(TopicName.of(topic)));
            if (!filters.isEmpty()) {
                offered.add(new Offered(lastNumber, msgId, topic, filters));
            }
        }

        /** A filter is added, then loses its guaranteed messages, and is then removed or gets them again. */
        private void change(TopicFilter filter) {
            if (all.remove(filter)) {
                directOnly.add(filter);
            } else {
                offered.forEach(message -> message.filters().remove(filter));
                if (!directOnly.remove(filter) || random.nextBoolean()) {
                    all.add(filter);
                }
            }
            LiveTap.Snapshots snapshots =
                    tap.change(all, directOnly, all.contains(filter) ? List.of(filter) : List.of());
            if (!snapshots.isFinished()) {
                changes.add(new Change(lastNumber, snapshots));
            }
        }

        /** Returns whether more may follow. */
        private boolean read() {
            int limit = changes.isEmpty() ? lastNumber : changes.element().afterNumber();
            isSignalled = false;
            LiveEvent.Received received = tap.poll();
            if (received != null) {
                int number = Integer.parseInt(LiveEngineFixture.text(received));
                skipThrough(number - 1);
                Offered expected = offered.remove();
                assertThat(number).isEqualTo(expected.number()).isLessThanOrEqualTo(limit);
                assertThat(received.message().guaranteed() ? received.covers().orElseThrow() : 0)
                        .isEqualTo(expected.msgId());
            } else if (!changes.isEmpty()) {
                skipThrough(limit);
                changes.element().snapshots().next();
                changes.removeIf(change -> change.snapshots().isFinished());
            } else if (!isSignalled) {
                skipThrough(limit);
                return false;
            }
            return true;
        }

        private void skipThrough(int number) {
            while (!offered.isEmpty() && offered.element().number() <= number) {
                Offered skipped = offered.remove();
                boolean isKept = fixture.isInHistory(skipped.msgId())
                        || retained.getOrDefault(skipped.topic(), 0) == skipped.number();
                assertThat(skipped.number()).isLessThanOrEqualTo(droppedThroughNumber);
                assertThat(isKept && !skipped.filters().isEmpty())
                        .as("%s was available", skipped)
                        .isFalse();
                lost++;
            }
        }
    }
}
