package io.reprise.broker.model.push;

/** How a REST consumer authenticates its requests to the target. */
public enum AuthenticationScheme {
    NONE("none"),
    /** Username and password [RFC 7617]. */
    HTTP_BASIC("http-basic"),
    /** A custom header, such as a bearer token or an API key. */
    HTTP_HEADER("http-header");

    private final String word;

    AuthenticationScheme(String word) {
        this.word = word;
    }

    /** Returns the value used in the management API. */
    public String word() {
        return word;
    }
}
