package io.reprise.broker.model.history;

import io.reprise.broker.model.history.MessageEvent.Type;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What happened to one message, on all endpoints. Its headers are empty if its publication is not in the VPN's message history.
 *
 * @param msgId the id under which it was published; 0 for a dropped duplicate
 * @param events oldest first; at most {@value #MAX_EVENTS}, and fewer on a page of many messages
 * @param omittedEvents how many more events there are. They lie after the first {@value #FIRST_EVENTS}
 */
public record MessageHistory(
        long msgId,
        ReplicationGroupMsgId replicationGroupMsgId,
        String messageId,
        String correlationId,
        String topic,
        List<MessageEvent> events,
        long omittedEvents) {

    public static final int MAX_EVENTS = 500;
    public static final int FIRST_EVENTS = 20;

    private static final int MAX_SUMMARIZED_ENDPOINTS = 10;

    public MessageHistory {
        events = List.copyOf(events);
    }

    /** Returns a copy without headers and exceptions, for a user who may not see the content of messages. */
    public MessageHistory withoutContent() {
        return new MessageHistory(
                msgId,
                replicationGroupMsgId,
                "",
                "",
                topic,
                events.stream().map(MessageEvent::withoutException).toList(),
                omittedEvents);
    }

    /** Counts the listed events of one type. */
    public long count(Type type) {
        return events.stream().filter(event -> event.type() == type).count();
    }

    /** Returns how the message stands on each endpoint that the listed events name, in the order of their first events. */
    public List<EndpointOutcome> outcomes() {
        return events.stream()
                .filter(event -> !event.endpointName().isEmpty())
                .collect(Collectors.groupingBy(
                        event -> List.of(event.endpointType(), event.endpointName()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(EndpointOutcome::of)
                .toList();
    }

    /**
     * Returns one line that ends with the latest outcome, such as "Published, failed twice, acknowledged". If the message went to several
     * endpoints at once, it gives the outcome for each. The wording may change.
     */
    public String summary() {
        String text = hasBranches() ? summarizeOutcomes() : summarizeEvents();
        return (text.isEmpty() ? "" : Character.toUpperCase(text.charAt(0)) + text.substring(1))
                + (omittedEvents == 0 ? "" : ", and " + omittedEvents + " events that are not listed");
    }

    /** A move gives the message a new id, so it does not count as another endpoint here. */
    private boolean hasBranches() {
        return events.stream()
                        .filter(event -> !event.endpointName().isEmpty()
                                && (event.msgId() == msgId || event.type() == Type.COPIED))
                        .map(event -> List.of(event.endpointType(), event.endpointName()))
                        .distinct()
                        .count()
                > 1;
    }

    private String summarizeOutcomes() {
        List<EndpointOutcome> outcomes = outcomes();
        int unnamed = outcomes.size() - MAX_SUMMARIZED_ENDPOINTS;
        return (count(Type.PUBLISHED) == 0 ? "" : "published, ")
                + outcomes.stream()
                        .limit(MAX_SUMMARIZED_ENDPOINTS)
                        .map(EndpointOutcome::description)
                        .collect(Collectors.joining(", "))
                + (unnamed > 0 ? ", and " + unnamed + " more" : "");
    }

    private String summarizeEvents() {
        Set<Type> byLastOccurrence = new LinkedHashSet<>();
        for (MessageEvent event : events) {
            byLastOccurrence.remove(event.type());
            byLastOccurrence.add(event.type());
        }
        byLastOccurrence.remove(Type.SKIPPED);
        if (!Set.of(Type.PUBLISHED, Type.QUEUED).containsAll(byLastOccurrence)) {
            byLastOccurrence.remove(Type.QUEUED);
        }
        return byLastOccurrence.stream().map(this::phrase).collect(Collectors.joining(", "));
    }

    private String phrase(Type type) {
        String verb = switch (type) {
            case UNROUTED -> "reached no endpoint";
            case DUPLICATE -> "dropped as a duplicate";
            case SET_ASIDE -> "set aside";
            default -> type.text();
        };
        long times = count(type);
        return verb + (times == 1 ? "" : times == 2 ? " twice" : " " + times + " times");
    }

    /** Returns the summary and one line per event. */
    @Override
    public String toString() {
        return "Message " + msgId + " on '" + topic + "': " + summary()
                + events.stream()
                        .map(event -> "\n  " + Instant.ofEpochMilli(event.timeMillis()) + " " + event.description())
                        .collect(Collectors.joining());
    }
}
