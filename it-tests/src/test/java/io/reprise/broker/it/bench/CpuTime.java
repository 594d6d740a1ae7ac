package io.reprise.broker.it.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * CPU time in nanoseconds, by process. Requires Linux.
 *
 * @param own the time of this JVM
 * @param server the time of the broker processes that this JVM started
 * @param idle includes waiting for the disk
 * @param elapsed wall-clock time
 * @param delays the time that threads were made to sleep
 */
record CpuTime(long own, long server, long database, long idle, long elapsed, Delays delays) {
    private static final long NANOS_PER_TICK = 10_000_000;

    static CpuTime now() {
        Map<Boolean, Long> byIsDatabase = ProcessHandle.current()
                .descendants()
                .map(ProcessHandle::info)
                .collect(Collectors.partitioningBy(
                        process -> process.command().orElse("").endsWith("mariadbd"),
                        Collectors.summingLong(CpuTime::cpuNanos)));
        return new CpuTime(
                cpuNanos(ProcessHandle.current().info()),
                byIsDatabase.getOrDefault(false, 0L),
                byIsDatabase.getOrDefault(true, 0L),
                idleNanos(),
                System.nanoTime(),
                Delays.now());
    }

    /** Completes at the end of the window. */
    static CompletableFuture<CpuTime> during(Window window) {
        return sampleAt(window.toNanos()).thenCombine(sampleAt(window.fromNanos()), CpuTime::since);
    }

    CpuTime since(CpuTime before) {
        return new CpuTime(
                own - before.own,
                server - before.server,
                database - before.database,
                idle - before.idle,
                elapsed - before.elapsed,
                delays.since(before.delays));
    }

    /** Returns the time as a percentage of the capacity of all processors. */
    double percent(long nanos) {
        return 100.0 * nanos / elapsed / Runtime.getRuntime().availableProcessors();
    }

    /** Formats the CPU time per message of an engine that runs in this JVM. */
    String perMessage(long messages) {
        return "cpu/message: engine %5.1f µs, database %5.1f µs"
                .formatted(own / 1e3 / messages, database / 1e3 / messages);
    }

    private static CompletableFuture<CpuTime> sampleAt(long nanos) {
        return CompletableFuture.supplyAsync(
                CpuTime::now,
                CompletableFuture.delayedExecutor(nanos - System.nanoTime(), TimeUnit.NANOSECONDS, Runnable::run));
    }

    private static long cpuNanos(ProcessHandle.Info process) {
        return process.totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    private static long idleNanos() {
        try {
            String[] ticks = Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +", -1);
            return (Long.parseLong(ticks[4]) + Long.parseLong(ticks[5])) * NANOS_PER_TICK;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
