package io.reprise.broker.model.spi;

import java.util.List;
import java.util.Optional;

/** Words the warning about restore points that a change breaks, for the engine, the management API and the command. */
public final class BrokenPoints {
    private BrokenPoints() {}

    /** Returns a sentence without its full stop; empty if there are no names. */
    public static Optional<String> describe(List<String> names) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("This breaks restore " + (names.size() == 1 ? "point '" : "points '")
                        + String.join("', '", names) + "'");
    }
}
