package io.reprise.broker.model.management;

/**
 * Narrows a query to the dead letters of one source or group. With neither, it matches every message on the endpoint.
 *
 * @param source the name of the endpoint on which they failed; empty for any
 * @param groupId the id of their {@linkplain DeadLetterGroup line or text}; empty for any
 */
public record DeadLetterFilter(String source, String groupId) {
    public static final DeadLetterFilter NONE = new DeadLetterFilter("", "");
}
