package io.reprise.broker.model.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.time.InstantSource;

/** The start of a replay, parsed from a single user-supplied string. Immutable. */
public sealed interface ReplayLocation {
    String BEGINNING = "beginning";

    /** Describes the valid syntax, for error messages. */
    String ALLOWED = BEGINNING + ", " + ReplayTime.ALLOWED + ", or rmid1:… to start after that message";

    /** The start of the log. */
    record Beginning() implements ReplayLocation {
        @Override
        public ReplayStart start(InstantSource clock, boolean acceptGap) {
            return new ReplayStart.Beginning();
        }
    }

    /** The first message at or after a time. */
    record From(ReplayTime time) implements ReplayLocation {
        @Override
        public ReplayStart start(InstantSource clock, boolean acceptGap) {
            return new ReplayStart.FromTime(time.resolve(clock), acceptGap);
        }
    }

    /** The first message after the given one. */
    record After(ReplicationGroupMsgId message) implements ReplayLocation {
        @Override
        public ReplayStart start(InstantSource clock, boolean acceptGap) {
            return new ReplayStart.AfterMessage(message, acceptGap);
        }
    }

    /** Converts this location to a start for the engine, resolving a relative time against the clock. */
    ReplayStart start(InstantSource clock, boolean acceptGap);

    /** Converts this location to a start that accepts no gap. */
    default ReplayStart start(InstantSource clock) {
        return start(clock, false);
    }

    /** Parses a location, or throws {@code INVALID_PARAMETER} with a message that names {@code parameter}. */
    static ReplayLocation parse(String parameter, String text) {
        if (text.equalsIgnoreCase(BEGINNING)) {
            return new Beginning();
        }
        try {
            return text.startsWith("rmid")
                    ? new After(ReplicationGroupMsgId.parse(text))
                    : new From(ReplayTime.parse(parameter, text));
        } catch (BrokerException malformed) {
            throw BrokerException.refused(ErrorCode.INVALID_PARAMETER, parameter, "'" + text + "'", ALLOWED);
        }
    }
}
