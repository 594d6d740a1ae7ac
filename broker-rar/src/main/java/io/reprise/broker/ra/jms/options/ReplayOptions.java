package io.reprise.broker.ra.jms.options;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayLocation;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The replay that a consumer requests when it binds; see docs/replay.md. The {@code id} (1–200 characters) makes it run
 * only once, however often the consumer binds. {@code text} is {@code from} as the client wrote it. Immutable.
 */
public record ReplayOptions(String text, ReplayLocation from, String id) {
    /** The option names that applications use for the start location and the id. */
    public static final String FROM = "replayFrom";

    public static final String ID = "replayId";
    public static final String ID_ALLOWED = "1–200 characters";
    private static final int MAX_ID_CHARACTERS = 200;

    /** Parses the two options. Throws INVALID_PARAMETER, naming the malformed one. */
    public static ReplayOptions of(String from, String id) {
        if (!isValidId(id)) {
            throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, ID, "'" + id + "'", ID_ALLOWED);
        }
        return new ReplayOptions(from, ReplayLocation.parse(FROM, from), id);
    }

    public static boolean isValidId(String id) {
        return !id.isBlank() && id.codePointCount(0, id.length()) <= MAX_ID_CHARACTERS;
    }

    /**
     * Starts the replay on the flow. A relative time counts back from now.
     *
     * @return the replayed range; empty if a request with this id was accepted before
     * @throws BrokerException if the replay is rejected; the message includes these options, and nothing has changed
     */
    public Optional<ReplayRange> startReplay(ConsumerFlow flow, InstantSource clock) {
        try {
            return flow.startReplay(id, ReplayRequest.from(from.start(clock)));
        } catch (BrokerException e) {
            throw new BrokerException(e.code(), this + ": " + e.getMessage(), e);
        }
    }

    @Override
    public String toString() {
        return FROM + "=" + text + ", " + ID + "=" + id;
    }
}
