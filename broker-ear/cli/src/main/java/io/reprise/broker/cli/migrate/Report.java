package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The result of a check. The move is safe if there are no problems. Filled by one thread. */
final class Report {
    private final List<Destination> destinations = new ArrayList<>();
    private final Set<Item> problems = new LinkedHashSet<>();
    private final Set<Item> notes = new LinkedHashSet<>();

    /** @param kind {@code queue} or {@code topic}; a topic's settings are those of its subscriptions */
    record Destination(String kind, String name, String file, List<Setting> settings) {}

    record Setting(String name, Object value, String source) {}

    /** @param addresses the destinations concerned; empty if they are not known or it concerns all */
    record Item(String file, Finding finding, Set<String> addresses) {}

    List<Destination> destinations() {
        return Collections.unmodifiableList(destinations);
    }

    /** Returns what changes an application's behaviour. */
    List<Item> problems() {
        return List.copyOf(problems);
    }

    /** Returns what the operator should know, but need not change. */
    List<Item> notes() {
        return List.copyOf(notes);
    }

    void add(Destination destination) {
        destinations.add(destination);
    }

    void problem(String file, Finding finding) {
        problem(file, finding, Set.of());
    }

    void problem(String file, Finding finding, Set<String> addresses) {
        problems.add(new Item(file, finding, addresses));
    }

    void note(String file, Finding finding) {
        notes.add(new Item(file, finding, Set.of()));
    }
}
