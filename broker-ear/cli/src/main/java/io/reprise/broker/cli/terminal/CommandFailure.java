package io.reprise.broker.cli.terminal;

/** An expected failure, reported as one line without a stack trace. */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;

    CommandFailure(ExitCode exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    public ExitCode exitCode() {
        return exitCode;
    }

    public CommandFailure followedBy(String sentence) {
        String cause = String.valueOf(getMessage());
        return exitCode.failure(cause + (cause.endsWith(".") ? " " : ". ") + sentence);
    }
}
