package io.reprise.broker.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A process started by a test or the launcher. Its output goes to a log file, and is watched for the line that signals
 * readiness.
 *
 * <p>Unless it is {@linkplain #startInteractive interactive}, the process ignores the terminal's Ctrl-C, so that the parent
 * controls the shutdown order. Any thread may call the methods, but only one at a time should start or stop it.
 */
public final class ChildProcess {

    /** The result of waiting for the ready line. */
    public enum Readiness {
        READY,
        ENDED,
        TIMED_OUT
    }

    private static final boolean HAS_SIGNALS = !System.getProperty("os.name").startsWith("Windows");
    private static final Duration COPY_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);

    private final String name;
    private final Process process;
    private final OutputWatch output;

    private ChildProcess(String name, Process process, OutputWatch output) {
        this.name = name;
        this.process = process;
        this.output = output;
    }

    /**
     * Starts the process.
     *
     * @throws UncheckedIOException if the program cannot be executed or the log file cannot be written
     */
    public static ChildProcess start(ProcessSpec spec) {
        List<String> command = new ArrayList<>(
                HAS_SIGNALS ? List.of("/bin/sh", "-c", "trap '' INT HUP; exec \"$0\" \"$@\"") : List.of());
        command.addAll(spec.command());
        ChildProcess child = launch(spec, command, false, line -> {});
        try {
            child.process.getOutputStream().close();
        } catch (IOException failure) {
            throw cannotStart(spec, failure);
        }
        return child;
    }

    /**
     * Starts a process that a test exchanges lines with. Its standard input stays open until this JVM exits, and it does not ignore Ctrl-C.
     *
     * @param timeout the limit of each wait for a line
     * @throws UncheckedIOException if the program cannot be executed or the log file cannot be written
     */
    public static InteractiveProcess startInteractive(
            ProcessSpec spec, InteractiveProcess.Errors errors, Duration timeout) {
        BlockingQueue<Optional<String>> unread = InteractiveProcess.newLineQueue();
        ChildProcess child = launch(spec, spec.command(), errors == InteractiveProcess.Errors.LOGGED, unread::put);
        return new InteractiveProcess(child, child.process.getOutputStream(), unread, timeout);
    }

    private static ChildProcess launch(
            ProcessSpec spec, List<String> command, boolean separateErrors, OutputWatch.LineSink sink) {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(spec.directory().toFile()).redirectErrorStream(!separateErrors);
        builder.environment().putAll(spec.environment());
        try {
            Files.createDirectories(spec.directory());
            Process process = builder.start();
            return new ChildProcess(spec.name(), process, OutputWatch.of(spec, process, separateErrors, sink));
        } catch (IOException failure) {
            throw cannotStart(spec, failure);
        }
    }

    private static UncheckedIOException cannotStart(ProcessSpec spec, IOException failure) {
        return new UncheckedIOException(spec.name() + " can't be started: " + failure.getMessage(), failure);
    }

    /** Waits until the ready line is printed, the process exits or the timeout expires. */
    public Readiness awaitReady(Duration timeout) {
        try {
            return output.ready().get(timeout.toMillis(), TimeUnit.MILLISECONDS) ? Readiness.READY : Readiness.ENDED;
        } catch (TimeoutException timedOut) {
            return Readiness.TIMED_OUT;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Readiness.TIMED_OUT;
        } catch (ExecutionException failure) {
            throw new IllegalStateException(name + ": its output can't be read", failure);
        }
    }

    /** Returns up to {@value OutputWatch#KEPT_LINES} of the last output lines, oldest first. */
    public List<String> lastLines() {
        return output.lastLines();
    }

    /** Describes the process for a failure message: whether it runs, its log file and its last lines. */
    public String report() {
        return name + " (process " + pid() + ") " + (isAlive() ? "is running" : "exited with status " + exitStatus())
                + ". The end of " + log() + ":\n" + String.join("\n", lastLines());
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the exit status of a process that has ended. */
    public int exitStatus() {
        return process.exitValue();
    }

    /** Sends SIGTERM, resumes the process if it is paused, and kills it if it does not exit in time. */
    public void terminate(Duration timeout) {
        // Process.destroy() would close the output stream and lose the last lines, so use the handle.
        process.toHandle().destroy();
        trySignal("CONT");
        if (!awaitExit(timeout)) {
            kill();
        }
    }

    /** Sends SIGKILL, and waits until the process has exited. */
    public void kill() {
        process.toHandle().destroyForcibly();
        if (!awaitExit(KILL_TIMEOUT)) {
            throw new IllegalStateException(name + " (process " + pid() + ") is still there 30 s after SIGKILL");
        }
    }

    /** Sends SIGKILL to the process and its descendants, and waits until the process has exited, even on an interrupted thread. */
    public void killTree() {
        killTree(process.toHandle());
        awaitExit(KILL_TIMEOUT);
    }

    /** Does the same for a process that was started in another way. */
    public static void killTree(ProcessHandle root) {
        // Once their parent is dead, the descendants can no longer be found.
        List<ProcessHandle> descendants = root.isAlive() ? root.descendants().toList() : List.of();
        root.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        root.onExit().orTimeout(KILL_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Sends SIGKILL to the descendants only, such as the JVM that a script waits for. */
    public void killDescendants() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
    }

    /** Sends SIGSTOP, which simulates a long pause of the machine. */
    public void pause() {
        signal("STOP");
    }

    /** Sends SIGCONT to resume a paused process. */
    public void resume() {
        signal("CONT");
    }

    /** Sends SIGQUIT, which makes a JVM write a thread dump to its output. */
    public void dumpThreads() {
        signal("QUIT");
    }

    /** Waits for the process to exit. Returns false on timeout. */
    public boolean awaitExit(Duration timeout) {
        try {
            boolean ended = process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (ended) {
                output.awaitCopied(COPY_TIMEOUT);
            }
            return ended;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void signal(String signal) {
        if (!trySignal(signal)) {
            throw new IllegalStateException(name + " (process " + pid() + ") could not be sent SIG" + signal);
        }
    }

    private boolean trySignal(String signal) {
        if (!HAS_SIGNALS) {
            return false;
        }
        try {
            Process kill =
                    new ProcessBuilder("/bin/sh", "-c", "kill -" + signal + " " + pid() + " 2>/dev/null").start();
            return kill.waitFor() == 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the file that receives the output. */
    public Path log() {
        return output.log();
    }
}
