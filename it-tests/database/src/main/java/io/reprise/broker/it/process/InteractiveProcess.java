package io.reprise.broker.it.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The lines that a test exchanges with a {@link ChildProcess}. A read that fails throws an {@code IllegalStateException} with the
 * process's {@linkplain ChildProcess#report report}. One thread at a time may read, and any thread may close.
 */
public final class InteractiveProcess implements AutoCloseable {
    /** The process waits while this many of its lines are unread. */
    private static final int MAX_UNREAD_LINES = 100_000;

    /** Where the process's standard error goes. */
    public enum Errors {
        /** Only to the log and the report. */
        LOGGED,
        /** Also among the lines that are read. */
        READ
    }

    private final ChildProcess process;
    private final OutputStream input;
    private final BlockingQueue<Optional<String>> unread;
    private final Duration timeout;
    private boolean outputEnded;

    /** @param unread ends with an empty element */
    InteractiveProcess(
            ChildProcess process, OutputStream input, BlockingQueue<Optional<String>> unread, Duration timeout) {
        this.process = process;
        this.input = input;
        this.unread = unread;
        this.timeout = timeout;
    }

    static BlockingQueue<Optional<String>> newLineQueue() {
        return new LinkedBlockingQueue<>(MAX_UNREAD_LINES);
    }

    public ChildProcess process() {
        return process;
    }

    public void writeLine(String line) throws IOException {
        input.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        input.flush();
    }

    /** Returns the next line. Fails if the output ends or the time-out expires first. */
    public String nextLine() {
        return awaitLine("", line -> {});
    }

    /** Returns the rest of the next line that starts with the prefix, and gives each line that it reads to {@code reader}. */
    public String awaitLine(String prefix, Consumer<String> reader) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        while (true) {
            String line = read(deadlineNanos).orElseThrow(() -> endedEarly(prefix));
            reader.accept(line);
            if (line.startsWith(prefix)) {
                return line.substring(prefix.length());
            }
        }
    }

    /** Reads all remaining lines, and returns the exit status. The time-out applies to each line. */
    public int readToExit(Consumer<String> reader) {
        for (Optional<String> line = readNext(); line.isPresent(); line = readNext()) {
            reader.accept(line.get());
        }
        if (!process.awaitExit(timeout)) {
            throw failure("The process closed its output, but did not exit");
        }
        return process.exitStatus();
    }

    /** Kills the process and its descendants. The lines that it has written can still be read. */
    @Override
    public void close() {
        process.killTree();
    }

    private Optional<String> readNext() {
        return read(System.nanoTime() + timeout.toNanos());
    }

    private Optional<String> read(long deadlineNanos) {
        if (outputEnded) {
            return Optional.empty();
        }
        try {
            long remainingNanos = deadlineNanos - System.nanoTime();
            Optional<String> line = remainingNanos > 0 ? unread.poll(remainingNanos, TimeUnit.NANOSECONDS) : null;
            if (line == null) {
                throw failure("The expected line did not come within " + timeout.toMillis() + " ms");
            }
            outputEnded = line.isEmpty();
            return line;
        } catch (InterruptedException interrupted) {
            IllegalStateException failure = failure("Interrupted while waiting for a line");
            Thread.currentThread().interrupt();
            throw failure;
        }
    }

    private IllegalStateException endedEarly(String prefix) {
        process.awaitExit(timeout);
        return failure("The output ended before " + (prefix.isEmpty() ? "the next line" : "the line '" + prefix + "'"));
    }

    /** A fixture that fails while it starts cannot close its process, so this does. */
    private IllegalStateException failure(String problem) {
        String report = process.report();
        close();
        return new IllegalStateException(problem + ". " + report);
    }
}
