package io.reprise.broker.it.manual;

/** One command from a page of the manual. */
sealed interface Example permits CommandExample, CurlExample {
    /** Returns a copy that expects what the page shows after the command. */
    Example expecting(String shown);

    /** Returns whether the command changes nothing, so that it can be repeated. */
    boolean onlyReads();

    /** Returns whether the command posts a new object to the configuration API. */
    default boolean creates() {
        return false;
    }
}
