package io.reprise.broker.it.database;

/** The embedded database cannot be started or used. The one-line message gives the cause and any remedy. */
public final class DatabaseFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public DatabaseFailure(String message) {
        super(message);
    }

    public DatabaseFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
