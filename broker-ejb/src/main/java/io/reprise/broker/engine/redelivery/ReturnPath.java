package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.DeadLetterEvent;
import io.reprise.broker.model.endpoint.EndpointKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints that a message was dead-lettered from and has not been retried to.
 *
 * @param endpointIds the original source first; empty if the message is not a dead letter
 */
record ReturnPath(List<Long> endpointIds) {
    /** A longer path loses its oldest dead message queues, but never the original source. */
    private static final int MAX_ENDPOINTS = 8;

    private static final long DELETED = -1;

    static ReturnPath of(@Nullable Alias alias, EndpointDirectory directory) {
        DeadLetterEvent first = alias == null ? null : alias.firstDeath();
        if (alias == null || first == null) {
            return new ReturnPath(List.of());
        }
        List<Long> ids = new ArrayList<>(alias.earlierSourceIds());
        if (ids.isEmpty() && alias.hasEarlierSource()) {
            ids.add(idOf(first.endpointName(), directory));
        }
        if (alias.dead()) {
            ids.add(alias.sourceId());
        }
        if (ids.size() > MAX_ENDPOINTS) {
            ids.remove(1);
        }
        return new ReturnPath(List.copyOf(ids));
    }

    /** Returns the kind of a dead letter's original source. The releases 1.x did not store it, so the source itself is asked too. */
    static EndpointKind kindOfSource(@Nullable Alias alias, EndpointDirectory directory) {
        DeadLetterEvent first = alias == null ? null : alias.firstDeath();
        if (first != null && first.onTopicEndpoint()) {
            return EndpointKind.TOPIC_ENDPOINT;
        }
        List<Long> ids = of(alias, directory).endpointIds();
        EndpointConfig source = ids.isEmpty() ? null : directory.byId(ids.get(0));
        return source == null ? EndpointKind.QUEUE : source.kind();
    }

    /** Earlier versions stored only the name of the original source. */
    private static long idOf(String name, EndpointDirectory directory) {
        EndpointConfig queue = directory.byName(EndpointKind.QUEUE, name);
        EndpointConfig source = queue != null ? queue : directory.byName(EndpointKind.TOPIC_ENDPOINT, name);
        return source == null ? DELETED : source.id();
    }

    /** Returns the target of a retry: the last endpoint on the path that still exists, if any. */
    @Nullable
    EndpointConfig next(EndpointDirectory directory) {
        for (int i = endpointIds.size() - 1; i >= 0; i--) {
            EndpointConfig endpoint = directory.byId(endpointIds.get(i));
            if (endpoint != null) {
                return endpoint;
            }
        }
        return null;
    }

    /** Returns the rest of the path after a retry to this endpoint. */
    List<Long> before(EndpointConfig next) {
        return List.copyOf(endpointIds.subList(0, endpointIds.lastIndexOf(next.id())));
    }
}
