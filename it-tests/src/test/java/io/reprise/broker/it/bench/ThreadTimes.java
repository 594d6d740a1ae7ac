package io.reprise.broker.it.bench;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The CPU time and the waits of a process's threads, summed over threads with similar names. Requires Linux. */
record ThreadTimes(Map<String, Use> byName, long nanos) {
    private static final long NANOS_PER_TICK = 10_000_000;
    private static final Use NONE = new Use(0, 0, 0);

    /** @param waits how often a thread gave up the CPU, which is about how often it was woken */
    record Use(long userNanos, long kernelNanos, long waits) {
        Use plus(Use other, int sign) {
            return new Use(
                    userNanos + sign * other.userNanos,
                    kernelNanos + sign * other.kernelNanos,
                    waits + sign * other.waits);
        }

        long cpuNanos() {
            return userNanos + kernelNanos;
        }
    }

    static ThreadTimes of(long pid) throws IOException {
        Map<String, Use> byName = new HashMap<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path thread : threads) {
                add(thread, byName);
            }
        }
        return new ThreadTimes(byName, System.nanoTime());
    }

    private static void add(Path thread, Map<String, Use> byName) {
        String stat;
        String status;
        try {
            stat = Files.readString(thread.resolve("stat"));
            status = Files.readString(thread.resolve("status"));
        } catch (IOException ended) {
            return;
        }
        String name = stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        Use use = new Use(
                Long.parseLong(fields[11]) * NANOS_PER_TICK,
                Long.parseLong(fields[12]) * NANOS_PER_TICK,
                Long.parseLong(status.replaceFirst("(?s).*\\nvoluntary_ctxt_switches:\\s*(\\d+).*", "$1")));
        byName.merge(name.replaceFirst("[-# ]*\\d+$", ""), use, (first, second) -> first.plus(second, 1));
    }

    ThreadTimes since(ThreadTimes before) {
        Map<String, Use> used = new HashMap<>();
        byName.forEach((name, use) -> used.put(name, use.plus(before.byName.getOrDefault(name, NONE), -1)));
        return new ThreadTimes(used, nanos - before.nanos);
    }
}
