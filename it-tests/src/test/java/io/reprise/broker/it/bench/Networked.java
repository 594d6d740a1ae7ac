package io.reprise.broker.it.bench;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Models a database across a network, and slower disks. Requires Linux and a C compiler. */
final class Networked {
    private static final Duration ROUND_TRIP = Duration.ofMillis(1);
    private static final Duration FLUSH = Duration.ofMillis(2);
    private static final int PROBES = 201;

    private Networked() {}

    /** Whether the delays are asked for, and this JVM was started without them. */
    static boolean needsRestart() {
        return BenchOptions.fromSystem().needsDelays() && !Delays.areAvailable();
    }

    /** Runs the program in a JVM like this one, which passes the delays on to every process that it starts. */
    static void restart(Class<?> program, Path folder) throws IOException, InterruptedException {
        Path counters = Files.write(
                Files.createDirectories(folder).toAbsolutePath().resolve("delays.bin"),
                Delays.newFile(BenchOptions.fromSystem().environment().networked()));
        List<String> command =
                new ArrayList<>(List.of(ProcessHandle.current().info().command().orElseThrow()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(
                "-D" + Delays.FILE_PROPERTY + "=" + counters,
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
        ProcessBuilder java = new ProcessBuilder(command);
        java.environment().put("LD_PRELOAD", compile(counters).toString());
        run(java);
    }

    private static Path compile(Path counters) throws IOException, InterruptedException {
        Path source = counters.resolveSibling("delays.c");
        Path library = counters.resolveSibling("delays.so");
        try (InputStream text = Objects.requireNonNull(Networked.class.getResourceAsStream("/bench/delays.c"))) {
            Files.write(source, text.readAllBytes());
        }
        run(new ProcessBuilder(
                "cc",
                "-shared",
                "-fPIC",
                "-O2",
                "-U_FORTIFY_SOURCE",
                "-Wall",
                "-Wextra",
                "-Werror",
                "-DCOUNTERS=\"" + counters + "\"",
                "-DROUND_TRIP_NANOS=" + ROUND_TRIP.toNanos(),
                "-DFLUSH_NANOS=" + FLUSH.toNanos(),
                "-o",
                library.toString(),
                source.toString()));
        return library;
    }

    private static void run(ProcessBuilder process) throws IOException, InterruptedException {
        int status = process.inheritIO().start().waitFor();
        if (status != 0) {
            throw new IllegalStateException(process.command().get(0) + " exited with " + status);
        }
    }

    /** Times a round trip and a commit as a client sees them, in any run. Fails if they lack a delay that should be there. */
    static String probe(Connection connection, Environment environment) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            double roundTrip = medianNanos(statement, "DO 1");
            double commit = medianNanos(statement, "INSERT INTO " + InsertingBean.TABLE + " (sent) VALUES (0)");
            String result = String.format(
                    Locale.ROOT,
                    "A round trip takes %.2f ms, and a commit %.2f ms more",
                    roundTrip / 1e6,
                    (commit - roundTrip) / 1e6);
            if (environment.networked()
                    && (roundTrip < ROUND_TRIP.toNanos()
                            || commit < ROUND_TRIP.plus(FLUSH).toNanos())) {
                throw new IllegalStateException("The delays do not reach this MariaDB. " + result);
            }
            return result;
        }
    }

    private static double medianNanos(Statement statement, String sql) throws SQLException {
        Series nanos = new Series();
        for (int i = 0; i < PROBES; i++) {
            long start = System.nanoTime();
            statement.execute(sql);
            nanos.add((double) (System.nanoTime() - start));
        }
        return nanos.median();
    }
}
