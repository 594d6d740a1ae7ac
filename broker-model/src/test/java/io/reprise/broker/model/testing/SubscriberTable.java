package io.reprise.broker.model.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.MirrorEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The last values that a live subscriber builds from its events, and the check that they equal the broker's snapshots once publishing has
 * stopped. Thread-safe.
 */
public final class SubscriberTable {
    private static final int REPORTED_SUBJECTS = 10;

    /** The ways in which programs build their table. Without a mirror, an empty value is an MQTT client's deletion. */
    public enum Rules {
        /** Sets a value, removes one at {@code DELETED}, and starts again at {@code RESET}. */
        MIRROR,
        /** Sets each value, and keeps only the preceding snapshots at {@code DATA_RESYNC}. */
        REBUILD_AT_RESYNC,
        /** Sets each value, and empties the table when snapshots begin. */
        CLEAR_AT_SNAPSHOTS,
        /** Sets each value, and ignores every status. */
        KEEP_AT_RESYNC
    }

    private final Rules rules;
    private final Function<LiveMessage, String> valueOf;
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, String> snapshotsSinceStatus = new HashMap<>();

    public SubscriberTable(Rules rules) {
        this(rules, SubscriberTable::valueOf);
    }

    /** For messages whose value is not their text. */
    public SubscriberTable(Rules rules, Function<LiveMessage, String> valueOf) {
        this.valueOf = valueOf;
        this.rules = rules;
    }

    /** Applies an event by its name in an event stream. The subject and the value are empty where the event has none. */
    public synchronized void accept(String name, String subject, String value) {
        switch (name) {
            case "SNAPSHOT" -> {
                if (rules == Rules.CLEAR_AT_SNAPSHOTS && snapshotsSinceStatus.isEmpty()) {
                    values.clear();
                }
                snapshotsSinceStatus.put(subject, value);
                values.put(subject, value);
            }
            case "UPDATE", "RECOVERED", "HISTORICAL" ->
                values.compute(subject, (key, old) -> value.isEmpty() && rules != Rules.MIRROR ? null : value);
            case "DELETED" -> mirrored(name).remove(subject);
            case "RESET" -> mirrored(name).clear();
            case "LIVE", "DATA_SYNC", "DATA_RESYNC" -> {
                if (name.equals("DATA_RESYNC") && rules == Rules.REBUILD_AT_RESYNC) {
                    values.clear();
                    values.putAll(snapshotsSinceStatus);
                }
                snapshotsSinceStatus.clear();
            }
            default -> {}
        }
    }

    private Map<String, String> mirrored(String name) {
        if (rules != Rules.MIRROR) {
            throw new AssertionError(name + " reached a subscriber that is not a mirror");
        }
        return values;
    }

    /** Messages that are not retained are left out. */
    public void accept(LiveEvent event) {
        if (event instanceof LiveEvent.Received received) {
            if (received.message().message().retained()) {
                accept(received.type().name(), received.message());
            }
        } else if (event instanceof LiveEvent.Recovered recovered) {
            accept(recovered.complete() ? "DATA_SYNC" : "DATA_RESYNC", "", "");
        } else {
            accept("LIVE", "", "");
        }
    }

    public void accept(MirrorEvent event) {
        if (event instanceof MirrorEvent.Value value) {
            accept(value.type().name(), value.message());
        } else if (event instanceof MirrorEvent.Deleted deleted) {
            accept("DELETED", deleted.subject(), "");
        } else {
            accept(event instanceof MirrorEvent.Reset ? "RESET" : "LIVE", "", "");
        }
    }

    private void accept(String name, LiveMessage live) {
        accept(name, live.message().topic().text(), valueOf.apply(live));
    }

    public static String valueOf(LiveMessage live) {
        return new String(live.message().body(), UTF_8);
    }

    public synchronized Map<String, String> values() {
        return new HashMap<>(values);
    }

    /** See {@link #check(Map, Map)}. */
    public void check(Map<String, String> snapshots) {
        check(values(), snapshots);
    }

    /** Like {@link #check(Map)}, but allows values whose snapshot is gone. Only a mirror is told of every deletion and expiry. */
    public void checkIgnoringRemoved(Map<String, String> snapshots) {
        Map<String, String> shown = values();
        shown.keySet().retainAll(snapshots.keySet());
        check(shown, snapshots);
    }

    /** Throws an {@link AssertionError} that names the first wrong subjects, unless a subscriber shows exactly the snapshots. */
    public static void check(Map<String, String> shown, Map<String, String> snapshots) {
        Set<String> subjects = new TreeSet<>(snapshots.keySet());
        subjects.addAll(shown.keySet());
        List<String> wrong = subjects.stream()
                .filter(subject -> !Objects.equals(shown.get(subject), snapshots.get(subject)))
                .map(subject -> "%s shows %.40s instead of %.40s"
                        .formatted(
                                subject,
                                shown.getOrDefault(subject, "nothing"),
                                snapshots.getOrDefault(subject, "nothing")))
                .toList();
        if (!wrong.isEmpty()) {
            throw new AssertionError(wrong.size() + " of " + subjects.size() + " subjects differ from the snapshots: "
                    + wrong.subList(0, Math.min(REPORTED_SUBJECTS, wrong.size())));
        }
    }
}
