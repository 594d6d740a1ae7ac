package io.reprise.broker.model.error;

/** The category of an error, which is also its section in {@code docs/reference/errors.md}. */
public enum ErrorKind {
    REQUEST("Requests", "The request was rejected and had no effect."),
    NACK("Publishing: refused", "The message was rejected. It was not stored on any endpoint or in the replay log."),
    UNCERTAIN("Publishing: uncertain", "The broker cannot tell whether the operation was stored."),
    BIND("Consuming", "A consumer could not bind to its endpoint, or was unbound."),
    XA("Distributed transactions", "An XA operation failed."),
    REPLAY("Replay", "A request to start or cancel a replay was rejected. A running replay continues."),
    STORE("Storage and start", "There is a problem with the database, the stored data or the ownership of a VPN.");

    private final String title;
    private final String text;

    ErrorKind(String title, String text) {
        this.title = title;
        this.text = text;
    }

    public String title() {
        return title;
    }

    public String text() {
        return text;
    }
}
