package io.reprise.broker.engine.history;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.HistoryNote.Attempt;
import io.reprise.broker.engine.log.HistoryNote.Client;
import io.reprise.broker.engine.log.HistoryNote.DeletedName;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.history.MessageEvent;
import io.reprise.broker.model.history.MessageEvent.Type;
import io.reprise.broker.model.history.MessageHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The first and the latest events of one message. Endpoints are named last, because a deleted one's name is recorded with its deletion. */
final class EventList {

    private final EndpointDirectory directory;
    private final List<Event> events = new ArrayList<>();
    private final Set<Long> endpointIds = new HashSet<>();
    private final Map<Long, DeletedName> deletedNames = new HashMap<>();
    private int maxEvents = MessageHistory.MAX_EVENTS;
    private long omitted;

    /** A message on an endpoint, under the id that it has there. The endpoint is 0 for an event that concerns none. */
    record Copy(long endpointId, long msgId) {}

    record Event(
            long timeMillis,
            Type type,
            Copy copy,
            String reason,
            Client client,
            @Nullable Attempt attempt) {}

    EventList(EndpointDirectory directory) {
        this.directory = directory;
    }

    void limit(int count) {
        maxEvents = Math.min(maxEvents, count);
    }

    void add(Event event) {
        if (events.size() == maxEvents) {
            // Attempts go first, so that many failures on one endpoint do not hide the outcome on another.
            events.remove(IntStream.range(MessageHistory.FIRST_EVENTS, maxEvents)
                    .filter(index -> events.get(index).type().isAttempt())
                    .findFirst()
                    .orElse(MessageHistory.FIRST_EVENTS));
            omitted++;
        }
        events.add(event);
        endpointIds.add(event.copy().endpointId());
    }

    void name(DeletedName deleted) {
        if (endpointIds.contains(deleted.endpointId())) {
            deletedNames.put(deleted.endpointId(), deleted);
        }
    }

    Set<Long> endpointIds() {
        return endpointIds;
    }

    long omitted() {
        return omitted;
    }

    List<MessageEvent> named() {
        return events.stream().map(this::named).toList();
    }

    private MessageEvent named(Event event) {
        long endpointId = event.copy().endpointId();
        EndpointConfig existing = directory.byId(endpointId);
        DeletedName endpoint = existing == null
                ? deletedNames.get(endpointId)
                : new DeletedName(endpointId, existing.kind(), existing.name());
        Attempt attempt = event.attempt();
        return new MessageEvent(
                event.timeMillis(),
                event.type(),
                endpoint == null ? "" : endpoint.kind() == EndpointKind.QUEUE ? "queue" : "topicEndpoint",
                endpoint == null ? "" : endpoint.name(),
                event.copy().msgId(),
                attempt == null ? 0 : attempt.number(),
                event.client().name(),
                event.client().username(),
                event.reason(),
                attempt == null ? "" : attempt.exceptionClass(),
                attempt == null ? "" : attempt.exceptionMessage());
    }
}
