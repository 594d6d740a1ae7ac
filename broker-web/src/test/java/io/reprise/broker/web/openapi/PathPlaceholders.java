package io.reprise.broker.web.openapi;

import io.reprise.broker.model.object.ObjectKind;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** The values of the placeholders in a {@link Description} for one path. Immutable. */
record PathPlaceholders(Map<String, String> choices) {
    /** Returns the text with every placeholder replaced. */
    String expand(String text) {
        String result = text;
        for (Map.Entry<String, String> placeholder : values().entrySet()) {
            result = result.replace("{" + placeholder.getKey() + "}", placeholder.getValue());
        }
        return result;
    }

    private Map<String, String> values() {
        Map<String, String> values = new HashMap<>(choices);
        String collection = choices.containsKey("kind") ? choices.get("kind") : choices.get("collection");
        if (collection != null) {
            boolean queues = collection.equals("queues") || collection.equals("QUEUE");
            values.put("Endpoint", queues ? "Queue" : "TopicEndpoint");
            values.put("endpoint", queues ? "queue" : "topic endpoint");
            values.put("endpoints", queues ? "queues" : "topic endpoints");
            values.put("attribute", queues ? "queueName" : "topicEndpointName");
            values.put("example", queues ? "orders/eu" : "audit");
            Arrays.stream(ObjectKind.values())
                    .filter(kind -> kind.collection().equals(collection))
                    .forEach(kind -> {
                        boolean hasStatistics =
                                kind.name().matches("REST_.*|QUEUE_BINDING") && "monitor".equals(choices.get("api"));
                        values.put("Monitor", hasStatistics ? "Monitor" : "");
                        values.put("Object", Segment.idPart(collection, false));
                        values.put("object", kind.text());
                        values.put("objects", kind.text().endsWith("s") ? kind.text() : kind.text() + "s");
                        values.put("attribute", kind.nameAttribute());
                        values.put("example", Segment.after(collection, "name").exampleName());
                    });
        }
        return values;
    }
}
