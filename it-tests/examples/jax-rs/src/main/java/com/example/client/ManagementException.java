package com.example.client;

/** A request that the management API, or a server in front of it, has refused. */
public final class ManagementException extends RuntimeException {
    private final String status;

    ManagementException(String status, String description) {
        super(status + ": " + description);
        this.status = status;
    }

    /** Returns the broker's name for the error, such as {@code NOT_FOUND}, or else the HTTP status, such as {@code HTTP 502}. */
    public String status() {
        return status;
    }
}
