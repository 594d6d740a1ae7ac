package io.reprise.broker.model.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Selects the messages that an endpoint acknowledged in a period, whenever and wherever they were published. Each bound is widened by
 * {@link #MARGIN}.
 *
 * @param after the start; empty for the start of the record of acknowledgements
 * @param before the end; empty for the time of the request
 * @param acceptGap whether the replay may start although some of those messages are not in the log, or the record begins later
 * @param restorePoint the {@link RestorePoint} that is the exact start, in place of both times; empty for none
 * @param parallel whether beans may process the messages in several sessions at once, which can change their order
 */
public record ConsumedPeriod(
        Optional<Instant> after, Optional<Instant> before, boolean acceptGap, String restorePoint, boolean parallel) {

    /** Allows for the time between an application's commit and the broker's, and for a small difference between their clocks. */
    public static final Duration MARGIN = Duration.ofSeconds(1);

    /** A period whose messages beans process one after another. */
    public ConsumedPeriod(Optional<Instant> after, Optional<Instant> before, boolean acceptGap, String restorePoint) {
        this(after, before, acceptGap, restorePoint, false);
    }

    /** A period between two times. */
    public ConsumedPeriod(Optional<Instant> after, Optional<Instant> before, boolean acceptGap) {
        this(after, before, acceptGap, "");
    }

    /** Returns the period from a time until the request, which accepts no gap. */
    public static ConsumedPeriod since(Instant time) {
        return new ConsumedPeriod(Optional.of(time), Optional.empty(), false);
    }
}
