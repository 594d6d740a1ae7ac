package io.reprise.broker.ra.inbound.ahead;

import java.time.Duration;
import java.time.InstantSource;

/**
 * Decides whether a closing session still waits for an unconfirmed commit. The server stops its beans one after the other. If the time counted
 * from each bean's stop, every bean would add a whole time-out to a stop during a database outage.
 */
public record StopTimeout(Duration duration, InstantSource clock) {

    long nowMillis() {
        return clock.millis();
    }

    boolean hasElapsedFor(UnconfirmedCommit commit) {
        return nowMillis() - commit.submittedMillis() >= duration.toMillis();
    }
}
