package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.store.StoreUnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** A jump of the wall clock is ignored unless the database's clock confirms it [LOG.md L20]. */
class L20ConfirmedClockTest {
    private final SettableClock wall = new SettableClock();
    private final SettableClock database = new SettableClock();
    private int databaseQueries;
    private boolean databaseUnavailable;
    private final ConfirmedClock clock = new ConfirmedClock(wall, wall::nanoTime, this::queryDatabaseClock);
    private final long start = wall.millis();

    private long queryDatabaseClock() {
        databaseQueries++;
        if (databaseUnavailable) {
            throw new StoreUnavailableException("away", new IOException());
        }
        return database.millis();
    }

    private void advanceAllClocks(Duration time) {
        wall.advance(time);
        database.advance(time);
    }

    @Test
    void elapsedTimeIsNotTreatedAsAJump() {
        for (int i = 0; i < 100; i++) {
            advanceAllClocks(Duration.ofMinutes(10));
            assertThat(clock.millis()).isEqualTo(wall.millis());
        }

        assertThat(databaseQueries).isEqualTo(1);
        assertThat(clock.isIgnoringJump()).isFalse();
    }

    @Test
    void timeThatPassesBetweenTheReadingsOfTheTwoClocksIsNotTreatedAsAJump() {
        Queue<Duration> pauses = new ArrayDeque<>(List.of(Duration.ofMinutes(10)));
        InstantSource afterAPause = () -> {
            advanceAllClocks(Objects.requireNonNullElse(pauses.poll(), Duration.ZERO));
            return wall.instant();
        };
        ConfirmedClock paused = new ConfirmedClock(afterAPause, wall::nanoTime, this::queryDatabaseClock);
        databaseUnavailable = true;

        assertThat(paused.millis()).isEqualTo(start + 600_000);
        assertThat(paused.isIgnoringJump()).isFalse();
    }

    @Test
    void aSmallCorrectionIsFollowedEitherWay() {
        for (long seconds : new long[] {60, -60, 59, -1}) {
            wall.jump(Duration.ofSeconds(seconds));
            assertThat(clock.millis()).isEqualTo(wall.millis());
            advanceAllClocks(Duration.ofSeconds(2));
            clock.millis();
        }

        assertThat(databaseQueries).isEqualTo(1);
    }

    @Test
    void aJumpThatTheDatabaseConfirmsIsFollowed() {
        wall.jump(Duration.ofHours(3));
        database.advance(Duration.ofHours(3).plusSeconds(20));

        assertThat(clock.millis()).isEqualTo(start + Duration.ofHours(3).toMillis());
        assertThat(clock.isIgnoringJump()).isFalse();
    }

    @Test
    void unconfirmedForwardJumpIsIgnoredAndTimeKeepsAdvancing() {
        wall.jump(Duration.ofSeconds(61));

        assertThat(clock.millis()).isEqualTo(start);
        assertThat(clock.isIgnoringJump()).isTrue();
        advanceAllClocks(Duration.ofSeconds(5));
        assertThat(clock.millis()).isEqualTo(start + 5_000);
    }

    @Test
    void unconfirmedBackwardJumpIsIgnored() {
        wall.jump(Duration.ofHours(-1));

        assertThat(clock.millis()).isEqualTo(start);
    }

    @Test
    void correctedWallClockIsFollowedAgain() {
        wall.jump(Duration.ofHours(1));
        assertThat(clock.millis()).isEqualTo(start);
        advanceAllClocks(Duration.ofSeconds(30));
        wall.jump(Duration.ofHours(-1));

        assertThat(clock.millis()).isEqualTo(start + 30_000);
        assertThat(clock.isIgnoringJump()).isFalse();
    }

    @Test
    void ignoredJumpIsRecheckedOnlyEveryTenSeconds() {
        wall.jump(Duration.ofHours(1));
        for (int i = 0; i < 1_000; i++) {
            clock.millis();
        }
        assertThat(databaseQueries).isEqualTo(2);

        advanceAllClocks(Duration.ofSeconds(10));
        clock.millis();
        assertThat(databaseQueries).isEqualTo(3);
    }

    @Test
    void jumpIsIgnoredWhileTheDatabaseIsUnavailable() {
        databaseUnavailable = true;
        wall.jump(Duration.ofHours(1));
        database.advance(Duration.ofHours(1));
        assertThat(clock.millis()).isEqualTo(start);

        databaseUnavailable = false;
        advanceAllClocks(Duration.ofSeconds(10));
        assertThat(clock.millis()).isEqualTo(wall.millis());
    }

    @Test
    void wallClockThatIsWrongAtStartupIsIgnored() {
        wall.jump(Duration.ofDays(365));

        ConfirmedClock late = new ConfirmedClock(wall, wall::nanoTime, this::queryDatabaseClock);

        assertThat(late.millis()).isEqualTo(start);
        assertThat(late.isIgnoringJump()).isTrue();
    }
}
