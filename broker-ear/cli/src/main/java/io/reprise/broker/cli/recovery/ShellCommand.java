package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/** A command line that the user gave for the system's shell. Its output goes to standard error, so that results stay apart. */
public record ShellCommand(String line, Shell shell) {

    public ShellCommand {
        if (line.isBlank()) {
            throw new TypeConversionException("the command is empty");
        }
    }

    public ShellCommand(String line) {
        this(line, Shell.choose(line, Shell::isInstalled));
    }

    /** Call this before anything is paused or confirmed. */
    void warnOfUncheckedPipe(Consumer<String> notes) {
        if (!shell.noticesFailuresIn(line)) {
            notes.accept(
                    "Warning: this system's shell reports only the last program of a pipe, so a failure before a '|' will count as success. Write to a file instead, and join the steps with '&&'.");
        }
    }

    /**
     * Returns only if the command succeeds.
     *
     * @param limit after which the command and its children are killed; null for none
     */
    void run(Session session, String restorePoint, @Nullable Duration limit) throws InterruptedException {
        Process process = start(session, restorePoint);
        try {
            if (limit != null && !process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw ExitCode.FAILED.failure("The command did not end within --timeout, and was stopped.");
            }
            if (process.waitFor() != 0) {
                throw ExitCode.FAILED.failure("The command failed with exit code " + process.exitValue() + ".");
            }
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> children = process.descendants().toList();
                process.destroyForcibly();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    private Process start(Session session, String restorePoint) {
        ProcessBuilder builder = session.process(shell.command(line));
        builder.environment().put("REPRISE_RESTORE_POINT", restorePoint);
        try {
            return builder.start();
        } catch (IOException failure) {
            throw ExitCode.FAILED.failure("Cannot run the command: " + failure.getMessage() + ".");
        }
    }
}
