package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests snapshots, the newest retained message of each subject, or topic (see docs/snapshots.md). */
class SnapshotTest {
    private static final String IBM = "/Stocks/NYSE/IBM";

    private final LiveEngineFixture fixture = new LiveEngineFixture();

    /** Each case publishes the first few messages of one fixed series, and then checks the snapshot. */
    @ParameterizedTest
    @CsvSource({"1,", "2,", "3,141", "4,141", "5,142"})
    void theNewestRetainedMessageIsTheSnapshot(int published, String snapshot) {
        String[] contents = {"140", "150", "141", "144", "142"};
        boolean[] retained = {false, false, true, false, true};

        for (int i = 0; i < published; i++) {
            fixture.publish(IBM, contents[i], retained[i]);
        }

        assertThat(fixture.snapshot(IBM)).isEqualTo(snapshot);
        LiveSubscription subscription = fixture.subscribe(new LiveStart.Snapshot(), IBM);
        if (snapshot == null) {
            assertThat(fixture.eventTexts(subscription)).containsExactly("BEGUN");
        } else {
            assertThat(fixture.eventTexts(subscription)).containsExactly("SNAPSHOT " + snapshot, "BEGUN");
        }
    }

    @ParameterizedTest
    @CsvSource({"1,", "2,", "3,141", "4,141", "5,142"})
    void theNewestRetainedDirectMessageIsTheSnapshot(int published, String snapshot) {
        String[] contents = {"140", "150", "141", "144", "142"};
        boolean[] retained = {false, false, true, false, true};

        for (int i = 0; i < published; i++) {
            fixture.publishDirect(IBM, contents[i], retained[i]);
        }

        assertThat(fixture.snapshot(IBM)).isEqualTo(snapshot);
        fixture.engine.flush();
        fixture.restart();
        assertThat(fixture.snapshot(IBM)).as("written behind").isEqualTo(snapshot);
    }

    @Test
    void snapshotDeletedWhileItsWriteIsPreparedStaysDeleted() {
        fixture.publishDirect(IBM, "141", true);
        fixture.onPrepare = () -> fixture.engine.deleteSnapshot(TopicName.of(IBM));

        fixture.engine.flush();

        assertThat(fixture.snapshot(IBM)).isNull();
        fixture.restart();
        assertThat(fixture.snapshot(IBM)).isNull();
    }

    @Test
    void snapshotsAreListedInSubjectOrderAfterChangesAndRestart() {
        for (String subject : List.of("/p/c", "/p/a", "/p/b", "/q")) {
            fixture.publish(subject, "1", true);
        }
        fixture.publish("/p/none", "1", false);
        fixture.publishDirect("/p/d", "1", true);
        fixture.publish("/p/a", "2", true);
        fixture.engine.deleteSnapshot(TopicName.of("/p/b"));

        assertThat(listSubjects("", 10)).containsExactly("/p/a", "/p/c", "/p/d", "/q");
        assertThat(listSubjects("/p/a", 2)).containsExactly("/p/c", "/p/d");
        assertThat(fixture.engine.snapshotView("/p/d").orElseThrow().msgId()).isZero();
        assertThat(fixture.engine.snapshotView("/p/b")).isEmpty();
        fixture.engine.flush();
        fixture.restart();
        assertThat(listSubjects("", 10)).containsExactly("/p/a", "/p/c", "/p/d", "/q");
        assertThat(fixture.engine.snapshotView("/p/d").orElseThrow().msgId()).isPositive();
    }

    private List<String> listSubjects(String after, int limit) {
        return fixture.engine.snapshots(after, limit).stream()
                .map(SnapshotView::subject)
                .toList();
    }

    @Test
    void snapshotCarriesItsOwnSeqAndTheSubjectsLatestSeq() {
        fixture.publish(IBM, "141", true);
        fixture.publish(IBM, "144", false);

        LiveSubscription subscription = fixture.subscribe(new LiveStart.Snapshot(), IBM);
        fixture.publish(IBM, "145", false);

        LiveEvent.Received snapshot =
                (LiveEvent.Received) fixture.events(subscription).get(0);
        assertThat(snapshot.message().position().seq()).isEqualTo(1);
        assertThat(snapshot.message().head().seq()).isEqualTo(2);
    }

    @Test
    void aWildcardGivesOneSnapshotOfEachSubject() {
        fixture.publish("a/1", "one", true);
        fixture.publish("a/2", "two", true);
        fixture.publish("b/1", "other", true);
        fixture.publishDirect("a/3", "three", true);

        LiveSubscription subscription = fixture.subscribe(new LiveStart.Snapshot(), "a/*", "a/1", ">");

        assertThat(fixture.eventTexts(subscription))
                .containsExactlyInAnyOrder("SNAPSHOT one", "SNAPSHOT two", "SNAPSHOT three", "SNAPSHOT other", "BEGUN");
    }

    @Test
    void theExclamationMarkIsLiteral() {
        fixture.publish("!a", "mine", true);
        fixture.publish("a", "not mine", true);

        LiveSubscription subscription = fixture.subscribe(new LiveStart.Snapshot(), "!a");
        fixture.publish("!a", "live", false);
        fixture.publish("a", "not live", false);

        assertThat(fixture.eventTexts(subscription)).containsExactly("SNAPSHOT mine", "BEGUN", "UPDATE live");
    }

    @ParameterizedTest
    @CsvSource({
        "9999,true,guaranteed",
        "10000,false,guaranteed",
        "10001,false,guaranteed",
        "9999,true,direct",
        "10000,false,direct",
        "10001,false,direct"
    })
    void snapshotIsAvailableExactlyUntilItExpires(long afterMillis, boolean isAvailable, String mode) {
        fixture.expireSnapshotsAfter(10);
        if (mode.equals("direct")) {
            fixture.publishDirect(IBM, "141", true);
        } else {
            fixture.publish(IBM, "141", true);
        }

        LiveSubscription unread = fixture.subscribe(new LiveStart.Snapshot(), IBM);
        fixture.clock.advance(Duration.ofMillis(afterMillis));

        assertThat(fixture.snapshot(IBM)).isEqualTo(isAvailable ? "141" : null);
        assertThat(fixture.eventTexts(fixture.subscribe(new LiveStart.Snapshot(), IBM)))
                .isEqualTo(fixture.eventTexts(unread))
                .hasSize(isAvailable ? 2 : 1);
    }

    @Test
    void newSnapshotRestartsTheExpiryTime() {
        fixture.expireSnapshotsAfter(10);
        fixture.publish(IBM, "141", true);
        fixture.clock.advance(Duration.ofSeconds(9));
        fixture.publish(IBM, "142", true);
        fixture.clock.advance(Duration.ofSeconds(9));

        assertThat(fixture.snapshot(IBM)).isEqualTo("142");
    }

    @Test
    void expiredSnapshotIsAbsentRightAfterARestart() {
        fixture.expireSnapshotsAfter(10);
        fixture.publish(IBM, "141", true);
        fixture.clock.advance(Duration.ofSeconds(10));

        fixture.restart();

        assertThat(fixture.snapshot(IBM)).isNull();
    }

    @Test
    void expiryTaskRemovesSnapshotsAndTheirSubjects() {
        fixture.expireSnapshotsAfter(10);
        fixture.publish(IBM, "141", true);
        fixture.publishDirect("a", "1", true);
        fixture.clock.advance(Duration.ofSeconds(200));

        fixture.engine.evictExpired();

        assertThat(fixture.statistics().snapshots()).isZero();
        assertThat(fixture.statistics().subjects()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"EXPIRED", "PURGED"})
    void snapshotRemovedFromTheLogIsNoLongerServed(Removal reason) {
        fixture.publish(IBM, "141", true);

        fixture.removeSnapshot(IBM, reason);

        assertThat(fixture.snapshot(IBM)).isNull();
    }

    @Test
    void lateRemovalOfAReplacedSnapshotKeepsTheNewerOne() {
        fixture.publish(IBM, "141", true);
        fixture.publishDirect(IBM, "142", true);

        fixture.removeSnapshot(IBM, Removal.EXPIRED);

        assertThat(fixture.snapshot(IBM)).isEqualTo("142");
    }

    @Test
    void deleteRemovesTheSnapshotFromDiskAndMemory() {
        fixture.publish("disk", "1", true);
        fixture.publishDirect("memory", "2", true);
        fixture.publish("both", "3", true);
        fixture.publishDirect("both", "4", true);

        for (String topic : new String[] {"disk", "memory", "both"}) {
            assertThat(fixture.engine.deleteSnapshot(TopicName.of(topic)))
                    .as(topic)
                    .isTrue();
            assertThat(fixture.snapshot(topic)).as(topic).isNull();
            assertThat(fixture.engine.deleteSnapshot(TopicName.of(topic)))
                    .as(topic)
                    .isFalse();
        }

        fixture.engine.flush();
        fixture.restart();
        assertThat(fixture.snapshot("both")).isNull();
        assertThat(fixture.snapshot("memory")).isNull();
    }

    @Test
    void anEmptyBodyDoesNotDelete() {
        fixture.publish(IBM, "141", true);
        fixture.publish(IBM, "", true);

        assertThat(fixture.snapshot(IBM)).isEmpty();
    }

    @Test
    void contentBeyondTheMemoryLimitsIsReadOnDemand() {
        fixture.set(VpnAttributes.MAX_SNAPSHOTS, 2L);
        for (int i = 0; i < 10; i++) {
            fixture.publish("s/" + i, "value " + i, true);
        }

        assertThat(fixture.snapshot("s/9")).isEqualTo("value 9");
        assertThat(fixture.statistics().snapshotBytes()).isEqualTo(2 * ("value 9".length() + "s/9".length()));
        assertThat(fixture.eventTexts(fixture.subscribe(new LiveStart.Snapshot(), "s/>")))
                .hasSize(11);

        fixture.set(VpnAttributes.MAX_SNAPSHOT_BYTES, 0L);
        fixture.engine.evictExpired();
        assertThat(fixture.statistics().snapshotBytes()).isZero();
        assertThat(fixture.snapshot("s/9")).isEqualTo("value 9");
    }

    @Test
    void directSnapshotStaysInMemoryUntilItIsStored() {
        fixture.set(VpnAttributes.MAX_SNAPSHOTS, 0L);
        fixture.publishDirect(IBM, "141", true);
        assertThat(fixture.snapshot(IBM)).isEqualTo("141");
        assertThat(fixture.statistics().snapshotBytes()).isPositive();

        fixture.engine.flush();

        assertThat(fixture.snapshot(IBM)).isEqualTo("141");
        assertThat(fixture.statistics().snapshotBytes()).isZero();
    }

    @Test
    void onlyTheNewestDirectSnapshotIsWrittenOneBatchAtATime() {
        fixture.deferredWrites = new ArrayList<>();
        fixture.publishDirect(IBM, "1", true);
        fixture.publishDirect(IBM, "2", true);
        fixture.engine.flush();
        fixture.publishDirect(IBM, "3", true);
        fixture.engine.flush();
        assertThat(fixture.deferredWrites).hasSize(1);

        fixture.runDeferredWrites();
        fixture.executor.runAll();
        assertThat(fixture.state.lastMsgId()).as("written so far").isEqualTo(1);
        fixture.engine.flush();
        fixture.restart();
        assertThat(fixture.snapshot(IBM)).isEqualTo("3");
    }

    /**
     * Once the older snapshot is stored, its content may be dropped from memory. The content of the newer, unstored one must
     * stay.
     */
    @Test
    void lateWriteOfAnOlderSnapshotDoesNotReplaceTheNewerOne() {
        fixture.set(VpnAttributes.MAX_SNAPSHOTS, 0L);
        fixture.deferredWrites = new ArrayList<>();
        fixture.publishDirect(IBM, "1", true);
        fixture.engine.flush();
        fixture.publishDirect(IBM, "2", true);
        fixture.runDeferredWrites();

        assertThat(fixture.snapshot(IBM)).isEqualTo("2");
    }

    @Test
    void snapshotDeletedWhileBeingWrittenStaysDeleted() {
        fixture.deferredWrites = new ArrayList<>();
        fixture.publishDirect(IBM, "1", true);
        fixture.engine.flush();
        fixture.runDeferredWrites();
        assertThat(fixture.engine.deleteSnapshot(TopicName.of(IBM))).isTrue();
        fixture.executor.runAll();

        assertThat(fixture.snapshot(IBM)).isNull();
        fixture.restart();
        assertThat(fixture.snapshot(IBM)).isNull();
    }

    @Test
    void failedWriteIsRetriedAtTheNextFlush() {
        fixture.rejectsWrites = true;
        fixture.publishDirect(IBM, "1", true);
        fixture.engine.flush();
        fixture.rejectsWrites = false;
        fixture.engine.flush();
        fixture.restart();

        assertThat(fixture.snapshot(IBM)).isEqualTo("1");
    }

    @Test
    void directSnapshotNeverReplacesANewerGuaranteedOneOnDisk() {
        fixture.publishDirect(IBM, "direct", true);
        fixture.publish(IBM, "guaranteed", true);
        fixture.engine.flush();

        assertThat(fixture.snapshot(IBM)).isEqualTo("guaranteed");
        fixture.restart();
        assertThat(fixture.snapshot(IBM)).isEqualTo("guaranteed");
    }

    /**
     * Content is read only when the subscriber polls. Skipping is safe because the newer message follows as an update.
     */
    @Test
    void snapshotReplacedAndReclaimedBeforeItIsReadIsSkipped() {
        fixture.set(VpnAttributes.MAX_SNAPSHOTS, 0L);
        fixture.set(VpnAttributes.CACHE_EXPIRE_TIME, 0L);
        fixture.publish(IBM, "141", true);
        LiveSubscription subscription = fixture.subscribe(new LiveStart.Snapshot(), IBM);
        fixture.publish(IBM, "142", true);
        fixture.executor.runAll();
        fixture.reclaim();

        assertThat(fixture.eventTexts(subscription)).containsExactly("BEGUN", "UPDATE 142");
    }

    @Test
    void snapshotAndItsContentSurviveARestart() {
        fixture.publish(IBM, "141", true);
        fixture.clock.advance(Duration.ofHours(1));

        fixture.restart();

        assertThat(fixture.snapshot(IBM)).isEqualTo("141");
        assertThat(fixture.eventTexts(fixture.subscribe(new LiveStart.Snapshot(), ">")))
                .containsExactly("SNAPSHOT 141", "BEGUN");
    }
}
