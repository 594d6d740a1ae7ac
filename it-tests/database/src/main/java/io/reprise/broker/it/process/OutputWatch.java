package io.reprise.broker.it.process;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** Copies a process's output to its log file, keeps the last lines, and detects the ready line. */
final class OutputWatch {

    static final int KEPT_LINES = 400;

    /** Gets each line of the standard output, and then an empty value. It may block. */
    interface LineSink {
        void put(Optional<String> line) throws InterruptedException;
    }

    private final Path log;
    private final BufferedWriter writer;
    private final Predicate<String> readyLine;
    private final Deque<String> lines = new ArrayDeque<>();
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private final CountDownLatch copied = new CountDownLatch(1);
    private final AtomicInteger openStreams = new AtomicInteger();

    private OutputWatch(ProcessSpec spec) throws IOException {
        this.log = spec.log();
        this.readyLine = spec.ready();
        Files.createDirectories(Objects.requireNonNull(log.toAbsolutePath().getParent()));
        this.writer = Files.newBufferedWriter(
                log, StandardCharsets.UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** @param separateErrors whether the process has a standard error of its own to drain */
    static OutputWatch of(ProcessSpec spec, Process process, boolean separateErrors, LineSink sink) throws IOException {
        OutputWatch watch = new OutputWatch(spec);
        watch.openStreams.set(separateErrors ? 2 : 1);
        watch.startCopying(spec.name() + " output", process.getInputStream(), sink);
        if (separateErrors) {
            watch.startCopying(spec.name() + " errors", process.getErrorStream(), line -> {});
        }
        return watch;
    }

    /** Completes with true when the ready line appears, or with false if the output ends without it. */
    CompletableFuture<Boolean> ready() {
        return ready;
    }

    /** Waits until an exited process's output is logged; bounded, because its child may keep the stream open. */
    void awaitCopied(Duration timeout) throws InterruptedException {
        copied.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    List<String> lastLines() {
        synchronized (lines) {
            return List.copyOf(lines);
        }
    }

    Path log() {
        return log;
    }

    private void startCopying(String threadName, InputStream stream, LineSink sink) {
        Thread copier = new Thread(() -> drain(stream, sink), threadName);
        copier.setDaemon(true);
        copier.start();
    }

    private void drain(InputStream stream, LineSink sink) {
        try {
            copy(stream, sink);
            sink.put(Optional.empty());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            if (openStreams.decrementAndGet() == 0) {
                finish();
            }
        }
    }

    private void copy(InputStream stream, LineSink sink) throws InterruptedException {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                writer.write(line + System.lineSeparator());
                writer.flush();
                onLine(line);
                sink.put(Optional.of(line));
            }
        } catch (IOException streamClosed) {
            onLine("output ended: " + streamClosed.getMessage());
        }
    }

    private void finish() {
        try {
            writer.close();
        } catch (IOException failure) {
            onLine("output ended: " + failure.getMessage());
        } finally {
            ready.complete(false);
            copied.countDown();
        }
    }

    private void onLine(String line) {
        synchronized (lines) {
            lines.addLast(line);
            if (lines.size() > KEPT_LINES) {
                lines.removeFirst();
            }
        }
        if (readyLine.test(line)) {
            ready.complete(true);
        }
    }
}
