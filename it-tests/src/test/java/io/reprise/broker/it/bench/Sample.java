package io.reprise.broker.it.bench;

import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** One measurement and the CPU time that it used. */
record Sample(LoadResult measured, CpuTime cpu) {
    /** Runs a measurement that lasts at least until the end of the window. */
    static Sample during(Window window, Callable<LoadResult> measurement) throws Exception {
        CompletableFuture<CpuTime> cpu = CpuTime.during(window);
        return new Sample(measurement.call(), cpu.get());
    }

    /** Times the processing of a known number of messages. */
    static Sample of(int messages, Callable<?> processing) throws Exception {
        CpuTime before = CpuTime.now();
        processing.call();
        long nanos = System.nanoTime() - before.elapsed();
        return new Sample(
                new LoadResult(messages * 1e9 / nanos, 0, 0), CpuTime.now().since(before));
    }

    double perSecond() {
        return measured.perSecond();
    }

    /** Microseconds of the server and the database together. */
    double cpuPerMessage() {
        return 1e6 * (cpu.server() + cpu.database()) / cpu.elapsed() / perSecond();
    }

    /** Microseconds of the database alone. */
    double databaseCpuPerMessage() {
        return 1e6 * cpu.database() / cpu.elapsed() / perSecond();
    }

    /** The percentages of the server, the database, the client and idle time. */
    String shares() {
        return LongStream.of(cpu.server(), cpu.database(), cpu.own(), cpu.idle())
                .mapToObj(nanos -> Long.toString(Math.round(cpu.percent(nanos))))
                .collect(Collectors.joining("/"));
    }

    /** Empty unless the measurement was networked. */
    String delays() {
        return cpu.delays().isEmpty() ? "" : "; " + cpu.delays().perMessage(perSecond() * cpu.elapsed() / 1e9);
    }

    void print(int round, String row, String broker) {
        System.out.printf(
                Locale.ROOT,
                "round %d  %-21s %-19s %7.0f/s  p50 %6.0f µs  p99 %6.0f µs  CPU %5.0f µs, MariaDB %5.0f µs  %s %%%s%n",
                round,
                row,
                broker,
                perSecond(),
                measured.p50Micros(),
                measured.p99Micros(),
                cpuPerMessage(),
                databaseCpuPerMessage(),
                shares(),
                delays());
    }
}
