package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.message.DeliveryMode;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Work on all subjects is done in batches, and gets finished. */
class LoopWorkTest {
    private final LiveEngineFixture fixture = new LiveEngineFixture();

    @ParameterizedTest
    @CsvSource({
        "maxCacheBytes,1000",
        "maxCacheBytes,10000",
        "maxCachedMessagesPerSubject,1000",
        "maxCachedMessagesPerSubject,10000"
    })
    void loweredLimitsCostAPublisherAndASubscriberOneBatch(String limit, int subjects) {
        publishAll(subjects);
        publishAll(subjects);
        LiveStatistics before = fixture.statistics();
        long snapshotBytes = before.snapshotBytes() / subjects;
        fixture.settings = fixture.settings.with(Map.of(limit, 1, "maxSnapshots", 1));

        fixture.publish(topic(0), "x", true);
        fixture.subscribe(new LiveStart.Nothing(), "other");

        assertThat(before.cachedMsgs() - fixture.statistics().cachedMsgs()).isEqualTo(Subjects.EVICTION_BATCH);
        assertThat(before.snapshotBytes() - fixture.statistics().snapshotBytes())
                .isEqualTo(Subjects.EVICTION_BATCH * snapshotBytes);

        fixture.engine.evictExpired();

        assertThat(fixture.statistics().cachedMsgs()).isEqualTo(limit.equals("maxCacheBytes") ? 0 : subjects);
        assertThat(fixture.statistics().snapshotBytes()).isEqualTo(snapshotBytes);
    }

    @Test
    void erasureReachesEveryPageOfTheHistory() {
        publishAll(2_000);

        fixture.engine.eraser().eraseStored(msgId -> msgId != 1_500);

        assertThat(fixture.eventTexts(fixture.subscribe(new LiveStart.AfterMessage(0), ">")))
                .containsExactly("RECOVERED x", "SYNC", "BEGUN");
    }

    @Test
    void directSnapshotsAreWrittenInPagesAndThoseAfterAFailureAreRetried() {
        IntStream.range(0, 4_000).forEach(i -> fixture.publishDirect(topic(i), "x", true));
        fixture.onPrepare = () -> {
            if (!fixture.snapshots.isEmpty()) {
                throw new IllegalStateException("unavailable");
            }
        };

        assertThatThrownBy(fixture.engine::flush).hasMessage("unavailable");
        assertThat(fixture.snapshots).hasSize(1_024);

        fixture.onPrepare = () -> {};
        fixture.engine.flush();

        assertThat(fixture.snapshots).hasSize(4_000);
        assertThat(fixture.slots).hasSize(4_000);
    }

    private void publishAll(int subjects) {
        fixture.publish(IntStream.range(0, subjects)
                .mapToObj(i -> LiveEngineFixture.message(topic(i), "x", true, DeliveryMode.PERSISTENT))
                .toList());
    }

    private static String topic(int number) {
        return "p/" + (10_000 + number);
    }
}
