package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/** A command line that the user gave for the system's shell. Its output goes to standard error, so that results stay apart. */
public record ShellCommand(String line, Shell shell) {

    /** An escaped character, a quoted text without a command in it, {@code &&}, a redirection like {@code 2>&1}, or a pipe. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(?s)\\\\.|'[^']*+'|\"(?:[^\"\\\\`$]|\\\\.|\\$(?!\\())*+\"|&&\\s*|[<>]&|(?<!\\|)\\|(?!\\|)\\s*");

    /** Many lines put the date into the name of their file. */
    private static final Pattern DATE = Pattern.compile("\\$\\(date\\b[^()`$;&|\\n]*\\)");

    /** Whatever lets a line go on after a failure, or discards an exit code. A quotation mark is left only around a command. */
    private static final Pattern HIDES_FAILURE = Pattern.compile("[;\\n&|`\"']|[$<>]\\(|(^|[\\s(])[!#]");

    public ShellCommand {
        if (line.isBlank()) {
            throw new TypeConversionException("the command is empty");
        }
    }

    public ShellCommand(String line) {
        this(line, Shell.choose(line, Shell::isInstalled));
    }

    /** Whether the line is programs and pipes joined by {@code &&}, so that it fails if any of them does. */
    boolean reportsEveryFailure() {
        String steps = DATE.matcher(line.strip().replaceFirst(";$", "")).replaceAll("date");
        return shell.noticesFailuresIn(line)
                && !HIDES_FAILURE
                        .matcher(HARMLESS.matcher(steps).replaceAll(" "))
                        .find();
    }

    /** Call this before anything is paused or confirmed. */
    void warnOfHiddenFailures(Consumer<String> notes) {
        if (!shell.noticesFailuresIn(line)) {
            notes.accept(
                    "Warning: this system's shell reports only the last program of a pipe, so a failure before a '|' will count as success. Write to a file instead, and join the steps with '&&'.");
        } else if (!reportsEveryFailure()) {
            notes.accept(
                    "Warning: this command line can succeed although one of its programs has failed. Only programs and pipes that are joined by '&&' are checked.");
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
