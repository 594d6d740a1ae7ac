package io.reprise.broker.web.simulation;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What happened during one round, including the lines that the brokers of this JVM logged. Thread-safe. */
final class Journal extends Handler implements AutoCloseable {
    private static final Instant START = Instant.now();
    private static final long START_NANOS = System.nanoTime();

    /** The clock of the brokers and the ledger. It never steps back, so their times can be compared. */
    static final InstantSource CLOCK = () -> START.plusNanos(System.nanoTime() - START_NANOS);

    private static final Logger BROKER_LOG = Logger.getLogger("io.reprise.broker");

    private final Collection<String> lines = new ConcurrentLinkedQueue<>();
    private final Collection<String> violations = new ConcurrentLinkedQueue<>();

    Journal() {
        BROKER_LOG.addHandler(this);
    }

    static long now() {
        return CLOCK.millis();
    }

    void note(String actor, String text) {
        lines.add(Instant.ofEpochMilli(now()) + " " + actor + ": " + text);
    }

    void violation(String text) {
        violations.add(text);
        note("VIOLATION", text);
    }

    void violation(String text, Throwable cause) {
        violation(text + ": " + stackTrace(cause));
    }

    static String stackTrace(Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }

    void noteThreads() {
        Thread.getAllStackTraces()
                .forEach((thread, stack) -> note("thread " + thread.getName(), Arrays.toString(stack)));
    }

    /** Describes the violations, if any. That includes the operator's steps and the faults, because a CI server may keep no files. */
    Optional<String> report(String round, Path file) throws IOException {
        if (violations.isEmpty()) {
            return Optional.empty();
        }
        Files.createDirectories(file.getParent());
        Files.write(file, lines);
        Stream<String> steps = lines.stream().filter(line -> line.matches("\\S+ (operator|fault): .*"));
        return Optional.of("%d violations in %s. The whole journal is in %s%n%s"
                .formatted(
                        violations.size(),
                        round,
                        file.toAbsolutePath(),
                        Stream.concat(violations.stream().limit(5), steps).collect(Collectors.joining("\n"))));
    }

    @Override
    public void publish(LogRecord line) {
        Throwable thrown = line.getThrown();
        String text = new SimpleFormatter().formatMessage(line);
        if (thrown instanceof Error
                || thrown instanceof NullPointerException
                || thrown instanceof ClassCastException
                || thrown instanceof IndexOutOfBoundsException
                || thrown instanceof IllegalArgumentException
                || thrown instanceof IllegalStateException) {
            violation("The broker logged a programming error: " + text, thrown);
        } else {
            note("broker", thrown == null ? text : text + ": " + thrown);
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        BROKER_LOG.removeHandler(this);
    }
}
