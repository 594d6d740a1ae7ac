package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.web.request.JsonFields;
import io.reprise.broker.web.semp.AttributeTable;
import java.util.List;
import java.util.function.Function;

/** The two lists by which restore points and pauses name their endpoints. */
final class EndpointNameFields {
    static final String QUEUES = "queueNames";
    static final String TOPIC_ENDPOINTS = "topicEndpointNames";
    static final String WITHOUT_QUEUES = "withoutQueueNames";

    private EndpointNameFields() {}

    static EndpointNames read(JsonFields fields) {
        return new EndpointNames(fields.texts(QUEUES), fields.texts(TOPIC_ENDPOINTS));
    }

    /** For the requests that can also leave queues out. */
    static EndpointNames readWithExceptions(JsonFields fields) {
        return read(fields).without(fields.texts(WITHOUT_QUEUES));
    }

    static <T> AttributeTable<T> addTo(AttributeTable<T> table, Function<T, EndpointNames> names) {
        return table.add(QUEUES, List.class, object -> names.apply(object).queues())
                .add(TOPIC_ENDPOINTS, List.class, object -> names.apply(object).topicEndpoints());
    }
}
