package io.reprise.broker.web.semp;

import java.util.Map;

/** One object of a collection: its sort key, its Boolean, Long or String attributes, and its links by name. */
public record Row(String name, Map<String, Object> attributes, Map<String, String> links) {
    /** Returns a copy with a different sort key. */
    public Row withName(String position) {
        return new Row(position, attributes, links);
    }
}
