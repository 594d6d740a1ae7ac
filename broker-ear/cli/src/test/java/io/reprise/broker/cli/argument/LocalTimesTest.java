package io.reprise.broker.cli.argument;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalTimesTest {
    /** Already 1 December in Berlin. */
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-30T23:30:00Z"), ZoneId.of("Europe/Berlin"));

    @ParameterizedTest
    @CsvSource({
        "10:00, 2026-12-01T10:00:00+01:00",
        "9:05:07, 2026-12-01T09:05:07+01:00",
        "Yesterday 22:30, 2026-11-30T22:30:00+01:00",
        "2026-07-01T10:00, 2026-07-01T10:00:00+02:00",
        "2026-07-01, 2026-07-01T00:00:00+02:00"
    })
    void aTimeWithoutAnOffsetIsLocal(String text, String expected) {
        assertThat(LocalTimes.withOffset(text, CLOCK)).contains(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10", "1h", "2026-07-01T10:00Z", "2026-07-01 10:00+02:00"})
    void otherFormsAreLeftAlone(String text) {
        assertThat(LocalTimes.withOffset(text, CLOCK)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "25:00, not a valid",
        "2026-02-30, not a valid",
        "2026-10-25 02:30, occurs twice",
        "2026-03-29 02:30, does not exist"
    })
    void anImpossibleOrAmbiguousTimeIsRefused(String text, String reason) {
        assertThatThrownBy(() -> LocalTimes.withOffset(text, CLOCK)).hasMessageContaining(reason);
    }
}
