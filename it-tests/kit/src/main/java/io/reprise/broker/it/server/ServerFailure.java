package io.reprise.broker.it.server;

/**
 * Thrown when the server cannot start, or rejects a deployment or an operation. The one-line message gives the cause.
 */
public final class ServerFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ServerFailure(String message) {
        super(message);
    }

    public ServerFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
