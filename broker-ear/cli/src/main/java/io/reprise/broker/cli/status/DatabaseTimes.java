package io.reprise.broker.cli.status;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.Locale;
import java.util.Optional;

/** The round trip and flush time that a broker measures on its database. */
public record DatabaseTimes(JsonObject fields) {
    /** Empty while the database accepts no commit. */
    public static Optional<DatabaseTimes> measure(BrokerHttp http) {
        try {
            return Optional.of(new DatabaseTimes(Fields.child(http.get("/SEMP/v2/monitor/databaseLatency"), "data")));
        } catch (CommandFailure unavailable) {
            return Optional.empty();
        }
    }

    public String describe() {
        return String.format(
                Locale.ROOT,
                "a round trip takes %.2f ms, and a flush %.2f ms",
                Fields.number(fields, "roundTripMicros") / 1e3,
                Fields.number(fields, "flushMicros") / 1e3);
    }
}
