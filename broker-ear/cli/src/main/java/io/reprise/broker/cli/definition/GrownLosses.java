package io.reprise.broker.cli.definition;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Messages can arrive while the user reads a question. A loss has a {@code cause}, a {@code count} and a {@code description}. */
public final class GrownLosses {
    private GrownLosses() {}

    /**
     * Asks again until the user has agreed to all the current losses, and returns them. A loss that has grown once is announced as
     * growing, so that a running sender cannot keep the change from being made. A user who was not asked is not asked here either.
     */
    public static List<JsonObject> confirm(Session session, List<JsonObject> agreed, Supplier<List<JsonObject>> count) {
        if (!session.asks()) {
            return agreed;
        }
        Map<String, Long> counts = agreed.stream()
                .collect(Collectors.toMap(GrownLosses::cause, loss -> Fields.number(loss, "count"), Math::max));
        Set<String> growing = new HashSet<>();
        while (true) {
            List<JsonObject> current = count.get();
            String grown = current.stream()
                    .filter(loss -> Fields.number(loss, "count") > counts.getOrDefault(cause(loss), 0L))
                    .filter(loss -> growing.add(cause(loss)))
                    .map(loss -> Fields.text(loss, "description"))
                    .collect(Collectors.joining(" "));
            if (grown.isEmpty()) {
                return current;
            }
            session.confirm("The losses have grown. " + grown + " Whatever else arrives there is lost too.");
        }
    }

    private static String cause(JsonObject loss) {
        return Fields.text(loss, "cause");
    }
}
