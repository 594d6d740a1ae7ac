package io.reprise.broker.model.message;

/** Thrown when stored bytes do not follow the stored format, which means that their message or database row is corrupt. */
public final class MalformedWireException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MalformedWireException(String message) {
        super(message);
    }

    public MalformedWireException(String message, Throwable cause) {
        super(message, cause);
    }
}
