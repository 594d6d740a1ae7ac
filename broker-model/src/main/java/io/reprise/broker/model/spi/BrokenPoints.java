package io.reprise.broker.model.spi;

import java.util.List;
import java.util.Optional;

/** Words the warning about restore points that a change breaks, for the engine, the management API and the command. */
public final class BrokenPoints {
    private BrokenPoints() {}

    /** Returns the warnings of a response: one sentence, or none if there are no names. */
    public static List<String> warnings(List<String> names) {
        return describe(names).map(broken -> broken + ".").stream().toList();
    }

    /** Returns a sentence without its full stop; empty if there are no names. */
    public static Optional<String> describe(List<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("This breaks restore " + (names.size() == 1 ? "point '" : "points '")
                        + String.join("', '", names) + "'");
    }
}
