package io.reprise.broker.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;

/**
 * Runs the workload {@code mdb-15} (a transacted bean with 15 sessions) on Reprise for minutes. The replay log is so
 * small that it is trimmed, and its space reclaimed, throughout.
 */
final class SustainedRun {
    static final String ROW = "sustained";

    private static final int LOG_MB = 100;
    private static final int INTERVAL_SECONDS = 60;

    private SustainedRun() {}

    /** Rewrites the file after each minute, and returns its table. */
    static String run(BenchServer server, BenchOptions options, Path file) throws Exception {
        int seconds = Integer.getInteger("bench.sustainedSeconds", 600);
        StringBuilder table = new StringBuilder("""
                | Until second | Messages/s | Live heap, MB | Database files, MB | Log entries | CPU |
                |--:|--:|--:|--:|--:|--:|
                """);
        return server.withReplayLog(LOG_MB, () -> {
            // Otherwise compilation would slow the first minute and hide a later decline.
            load(server, options, Duration.ofSeconds(seconds).dividedBy(20));
            for (int done = 0; done < seconds; done += INTERVAL_SECONDS) {
                Duration interval = Duration.ofSeconds(Math.min(INTERVAL_SECONDS, seconds - done));
                Sample sample = load(server, options, interval);
                sample.print(done / INTERVAL_SECONDS + 1, ROW, Peer.REPRISE.label());
                table.append(line(done + interval.toSeconds(), sample, server));
                Files.writeString(file, table);
            }
            return table.toString();
        });
    }

    private static Sample load(BenchServer server, BenchOptions options, Duration length) throws Exception {
        return Sample.during(
                Window.after(Duration.ZERO, length),
                () -> server.measureInServer(
                        Peer.REPRISE,
                        "deliver&ahead=" + options.ahead(),
                        Traffic.to(BenchBean.STANDARD),
                        Duration.ZERO,
                        length));
    }

    private static String line(long second, Sample sample, BenchServer server) throws IOException, SQLException {
        long entries = server.logEntries();
        return String.format(
                Locale.ROOT,
                "| %d | %,.0f | %,.0f | %,.0f | %,d | %.0f µs; %s |%n",
                second,
                sample.perSecond(),
                server.liveHeapBytes() / 1e6,
                server.databaseBytes() / 1e6,
                entries,
                sample.cpuPerMessage(),
                sample.shares());
    }
}
