package io.reprise.broker.it.bench;

import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.suite.BrokerEar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The benchmark's options, read from system properties.
 *
 * @param rounds {@code bench.rounds}: how often each row is measured with each broker
 * @param warmUpRounds {@code bench.warmUpRounds}: the most rounds that are discarded before those; see {@link Rounds}
 * @param window {@code bench.seconds}: the duration of one measurement
 * @param rows {@code bench.rows}: comma-separated row names or name prefixes; empty for all
 * @param exact {@code bench.exact}: whether {@code rows} holds whole names only
 * @param peers {@code bench.peers}: any of {@code reprise}, {@code artemis} and {@code artemis-jdbc}; empty for all
 * @param ahead {@code bench.ahead}: how many messages senders may be ahead of receivers
 * @param replayed {@code bench.replayed}: the number of messages in the log that is replayed
 * @param streams {@code bench.streams}: the number of live subscribers that use server-sent events, at least one
 * @param environment {@code bench.networked}, {@code bench.binlog} and {@code bench.replica}: the conditions of the whole run
 * @param repeats the rows that are measured in other environments
 * @param profiled {@code bench.profile}: the rows that get a {@link Profile}, in each environment
 */
record BenchOptions(
        int rounds,
        int warmUpRounds,
        Duration window,
        List<String> rows,
        boolean exact,
        List<Peer> peers,
        int ahead,
        int replayed,
        int streams,
        Environment environment,
        List<Repeat> repeats,
        List<String> profiled) {
    private static final String ENGINE_PROPERTY_PREFIX = "reprise.engine.";
    private static final Duration MIN_WARM_UP = Duration.ofMillis(250);

    /** The rows that an option names, and what it adds to the run's environment. */
    record Repeat(String option, Environment added, List<String> rows) {
        Repeat(String option, Environment added) {
            this(option, added, list(option));
        }
    }

    static BenchOptions fromSystem() {
        List<String> peers = list("bench.peers");
        return new BenchOptions(
                Integer.getInteger("bench.rounds", 5),
                Integer.getInteger("bench.warmUpRounds", 10),
                Duration.ofMillis(Math.round(1e3 * Double.parseDouble(System.getProperty("bench.seconds", "4")))),
                list("bench.rows"),
                Boolean.getBoolean("bench.exact"),
                Stream.of(Peer.REPRISE, Peer.ARTEMIS, Peer.ARTEMIS_JDBC)
                        .filter(peer -> peers.isEmpty() || peers.contains(peer.label()))
                        .toList(),
                Integer.getInteger("bench.ahead", 2_000),
                Integer.getInteger("bench.replayed", 200_000),
                Math.max(1, Integer.getInteger("bench.streams", 5_000)),
                new Environment(
                        Boolean.getBoolean("bench.networked"),
                        Boolean.getBoolean("bench.binlog"),
                        Boolean.getBoolean("bench.replica")),
                Stream.of(
                                new Repeat("bench.networkedRows", Environment.NETWORKED),
                                new Repeat("bench.networkedBinlogRows", Environment.NETWORKED_BINLOG),
                                new Repeat("bench.binlogRows", Environment.BINLOG))
                        .filter(repeat -> !repeat.rows().isEmpty())
                        .toList(),
                list("bench.profile"));
    }

    BenchOptions withWindow(Duration length) {
        return with(length, rows);
    }

    BenchOptions withRows(List<String> names) {
        return with(window, names);
    }

    private BenchOptions with(Duration length, List<String> names) {
        return new BenchOptions(
                rounds,
                warmUpRounds,
                length,
                names,
                exact,
                peers,
                ahead,
                replayed,
                streams,
                environment,
                repeats,
                profiled);
    }

    boolean needsDelays() {
        return environment.networked()
                || repeats.stream().anyMatch(repeat -> repeat.added().networked());
    }

    /** {@code bench.journalStore}: whether Narayana uses its journal store, instead of the file store of an installed server. */
    static boolean usesJournalStore() {
        return Boolean.getBoolean("bench.journalStore");
    }

    /** {@code bench.controlEar}: the EAR of another release, which runs the same rows in a second server. */
    static Optional<Path> controlEar() {
        Optional<Path> ear =
                Optional.ofNullable(System.getProperty("bench.controlEar")).map(Path::of);
        if (ear.isPresent() && !(Files.isRegularFile(ear.get()) && ear.get().endsWith(BrokerEar.NAME))) {
            throw new IllegalArgumentException(
                    "bench.controlEar must be a file called " + BrokerEar.NAME + ", but is " + ear.get());
        }
        return ear;
    }

    /** Touching the heap in advance keeps page faults out of the measurements. */
    static String[] serverJavaOptions() {
        return new String[] {"-Xms2g", "-Xmx2g", "-XX:+AlwaysPreTouch", "-XX:+UseTransparentHugePages"};
    }

    /** Returns the settings of a new database in this folder, for rows that do not use a {@link BenchServer}. */
    MariaDbSettings database(Path folder) {
        if (environment.replica()) {
            throw new IllegalArgumentException("The cluster, live and engine rows do not support bench.replica");
        }
        return environment.database(folder);
    }

    /** Returns the engine's system properties that are set for this run. */
    static Map<String, String> engineProperties() {
        return System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith(ENGINE_PROPERTY_PREFIX))
                .collect(Collectors.toMap(Function.identity(), System::getProperty));
    }

    /** Returns the duration of the unmeasured warm-up before each measurement. */
    Duration warmUp() {
        return Collections.max(List.of(MIN_WARM_UP, window.dividedBy(8)));
    }

    boolean selects(String row) {
        return rows.isEmpty() || rows.stream().anyMatch(name -> matches(name, row));
    }

    private boolean matches(String nameOrPrefix, String row) {
        return exact ? row.equals(nameOrPrefix) : row.startsWith(nameOrPrefix);
    }

    private static List<String> list(String property) {
        String text = System.getProperty(property, "").strip();
        return text.isEmpty() ? List.of() : List.of(text.split("\\s*,\\s*"));
    }
}
