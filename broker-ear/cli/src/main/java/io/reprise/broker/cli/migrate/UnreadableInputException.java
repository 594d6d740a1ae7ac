package io.reprise.broker.cli.migrate;

/** A file that the check cannot read or understand. The message names the file and the cause. */
public final class UnreadableInputException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnreadableInputException(String file, String cause) {
        super("Cannot check " + file + ": " + cause + (cause.endsWith(".") ? "" : "."));
    }
}
