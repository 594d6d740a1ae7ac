package io.reprise.broker.it.continuity;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.Json;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the events, {@code A5} is the snapshot of subject a at seq 5, and {@code a6} is its next update. */
class StreamCheckTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a2 A5 DATA_RESYNC a6 b4 b5",
                "DATA_RESYNC a7",
                "A5 DATA_RESYNC A9 DATA_RESYNC",
                "A5 A6 DATA_RESYNC a7"
            })
    void aResyncInMidStreamPassesOnlyIfTheHistoryCanLoseMessages(String events) {
        check(true, events);

        assertThatThrownBy(() -> check(false, events)).isInstanceOf(AssertionError.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a3",
                "A5 a6",
                "A5 DATA_SYNC",
                "A6 A5 DATA_RESYNC",
                "A5 DATA_RESYNC a7",
                "A5 DATA_RESYNC a5",
                "a2 A1 DATA_RESYNC",
                "DATA_RESYNC b4 b6"
            })
    void otherGapsAndRepetitionsFail(String events) {
        assertThatThrownBy(() -> check(true, events)).isInstanceOf(AssertionError.class);
    }

    private static void check(boolean mayFallBehindHistory, String events) {
        StreamCheck check = new StreamCheck("test", mayFallBehindHistory);
        check.onConnect(false);
        for (String event : ("A1 B1 LIVE " + events).split(" ")) {
            if (event.length() > 2) {
                check.onStatus(event);
            } else {
                check.onMessage(Json.createObjectBuilder()
                        .add("subject", event.substring(0, 1).toLowerCase(Locale.ROOT))
                        .add("message_type", Character.isUpperCase(event.charAt(0)) ? "SNAPSHOT" : "UPDATE")
                        .add("epoch", 1)
                        .add("seq", Integer.parseInt(event.substring(1)))
                        .add("content", event.substring(1))
                        .add("qos", "GUARANTEED")
                        .build());
            }
        }
    }
}
