package io.reprise.broker.web.semp;

import java.util.Map;

/**
 * One object of a collection.
 *
 * @param name the key by which the collection is sorted
 * @param attributes the Boolean, Long or String values by attribute name
 * @param links the URLs by link name, such as {@code uri}
 */
public record Row(String name, Map<String, Object> attributes, Map<String, String> links) {
    /** Returns a copy with a different sort key. */
    public Row withName(String position) {
        return new Row(position, attributes, links);
    }
}
