package io.reprise.broker.cli;

/** An expected failure, reported as one line without a stack trace. */
final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;

    CommandFailure(ExitCode exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    ExitCode exitCode() {
        return exitCode;
    }

    CommandFailure followedBy(String sentence) {
        String cause = String.valueOf(getMessage());
        return exitCode.failure(cause + (cause.endsWith(".") ? " " : ". ") + sentence);
    }
}
