package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.management.VpnAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two hundred subscribers subscribe, close and resubscribe on real threads while other threads publish. No guaranteed
 * message may be missed or duplicated.
 */
class LiveRaceTest {
    private static final int SUBSCRIBERS = 200;
    private static final int ENTRIES = 3_000;
    private static final int DIRECT_MESSAGES = 5_000;
    private static final List<String> TOPICS = List.of("r/1", "r/2", "r/3", "other");

    private final ExecutorService pool = Executors.newFixedThreadPool(6);
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final LiveEngineFixture fixture = new LiveEngineFixture();

    @AfterEach
    void stop() {
        pool.shutdownNow();
    }

    @Test
    @Tag("slow")
    void noSubscriberMissesAMessageOrReceivesOneTwice() throws Exception {
        fixture.set(VpnAttributes.MAX_CACHED_MESSAGES, 1_000_000L);
        fixture.engine = fixture.newEngine(pool, Inbox.Bounds.DEFAULT);
        fixture.engine.recoveredThrough(0);
        TOPICS.forEach(topic -> fixture.publish(topic, "0", true));
        List<RacingSubscriber> subscribers = new ArrayList<>();
        for (int i = 0; i < SUBSCRIBERS; i++) {
            String filter = i % 3 == 0 ? "r/*" : i % 3 == 1 ? ">" : TOPICS.get(i % TOPICS.size());
            RacingSubscriber subscriber = new RacingSubscriber(fixture.engine, filter, i, pool, failures::add);
            subscribers.add(subscriber);
            subscriber.wake();
        }

        List<Future<?>> publishers = TOPICS.stream()
                .<Future<?>>map(topic -> pool.submit(() -> publishDirect(topic)))
                .toList();
        for (int i = 0; i < ENTRIES; i++) {
            fixture.publish(TOPICS.get(i % TOPICS.size()), "" + i, i % 5 == 0);
            if (i % 100 == 0) {
                fixture.engine.flush();
                fixture.engine.evictExpired();
            }
        }
        for (Future<?> publisher : publishers) {
            publisher.get();
        }

        long last = 1 + ENTRIES / TOPICS.size();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> !failures.isEmpty()
                        || subscribers.stream()
                                .allMatch(subscriber -> subscriber.lastSeqBySubject().values().stream()
                                                .allMatch(number -> number == last)
                                        && !subscriber.lastSeqBySubject().isEmpty()));
        assertThat(failures).isEmpty();
        assertThat(fixture.engine.statistics().recoveriesInSync()).isPositive();
        assertThat(fixture.engine.statistics().demotedMsgs()).isPositive();
    }

    private void publishDirect(String topic) {
        for (int i = 1; i <= DIRECT_MESSAGES; i++) {
            fixture.publishDirect(topic, "" + i, i % 50 == 0);
        }
    }
}
