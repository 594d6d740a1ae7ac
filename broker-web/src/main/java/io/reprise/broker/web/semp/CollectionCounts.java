package io.reprise.broker.web.semp;

import java.util.LinkedHashMap;
import java.util.Map;

/** The sizes of an object's collections. Rows hold them as attributes such as {@code msgs.count}, and responses under {@code collections}. */
public final class CollectionCounts {
    public static final String MSGS = "msgs.count";

    static final String SUFFIX = ".count";

    private CollectionCounts() {}

    /** Removes the counts from the attributes and returns them in the response's form. */
    static Map<String, Object> takeFrom(Map<String, Object> attributes) {
        Map<String, Object> collections = new LinkedHashMap<>();
        attributes.forEach((name, value) -> {
            if (name.endsWith(SUFFIX)) {
                collections.put(name.replace(SUFFIX, ""), Map.of("count", value));
            }
        });
        attributes.keySet().removeIf(name -> name.endsWith(SUFFIX));
        return collections;
    }
}
