package io.reprise.broker.web.simulation;

import static io.reprise.broker.web.simulation.SettingsHistory.is;
import static io.reprise.broker.web.simulation.SettingsHistory.isNot;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.history.MessageEvent;
import io.reprise.broker.model.history.MessageEvent.Type;
import io.reprise.broker.web.simulation.ClientLedger.Entry;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The causes that the manual names for a message to leave or miss an endpoint. The cause that the broker gives must have existed. */
record RemovalCauses(Operator operator) {
    /** The settings under which a message can miss a subscribed endpoint although its send succeeds. */
    static final Predicate<Map<String, Object>> MAY_SKIP =
            isNot("selector", "").or(is("ingressEnabled", false)).or(is("rejectMsgToSenderOnDiscardBehavior", "never"));

    /** @param earlier the message's preceding events on the same endpoint */
    boolean explain(Entry entry, List<MessageEvent> earlier, MessageEvent event) {
        return switch (event.type()) {
            case ACKNOWLEDGED -> true; // The audit compares these with the receipts.
            case SKIPPED -> had(entry, event, MAY_SKIP);
            case EXPIRED -> mayExpire(entry, event);
            case REPLACED -> had(entry, event, isNot("lastValueKey", "").or(SettingsHistory.KEEPS_ONLY_NEWEST));
            case DELETED, MOVED, RETRIED -> operator.askedFor(event);
            case DEAD_LETTERED -> isDead(entry, event);
            case DISCARDED -> mayBeDiscarded(entry, earlier, event);
            default -> false;
        };
    }

    private boolean mayExpire(Entry entry, MessageEvent event) {
        if (had(entry, event, values -> values.get("maxMsgAge") instanceof Long seconds && seconds > 0)) {
            return true;
        }
        return had(entry, event, is("respectTtlEnabled", true))
                && (entry.message().ttlMillis() > 0
                        || had(entry, event, isNot("maxTtl", 0).or(isNot("defaultTtl", 0))));
    }

    private boolean isDead(Entry entry, MessageEvent event) {
        return switch (event.reason()) {
            case "its time to live ended" -> mayExpire(entry, event);
            case "an administrator asked for it" -> operator.askedFor(event);
            case "it reached the delivery limit" -> had(entry, event, isNot("maxRedelivery", 0));
            case "it was the oldest message on a full endpoint" ->
                had(entry, event, is("overflowPolicy", "discardOld"));
            case "its consumer rejected it" ->
                entry.receipts().stream()
                        .anyMatch(receipt ->
                                receipt.unit().rejects && receipt.endpoint().equals(event.endpointName()));
            default -> false;
        };
    }

    private boolean mayBeDiscarded(Entry entry, List<MessageEvent> earlier, MessageEvent event) {
        return switch (event.reason()) {
            case "the endpoint was deleted" -> had(entry, event, Map::isEmpty);
            case "the replay was cancelled", "the replay failed" ->
                earlier.stream().anyMatch(copy -> copy.type() == Type.REPLAYED);
            case "a replay replaced the backlog" ->
                wasReplayedOrPredicted(earlier, event) || had(entry, event, SettingsHistory.KEEPS_ONLY_NEWEST);
            default -> (isDead(entry, event) && had(entry, event, is("deadMsgQueue", ""))) || mayBeForbidden(event);
        };
    }

    private boolean mayBeForbidden(MessageEvent event) {
        String endpoint = event.endpointName();
        return (Vpn.kind(endpoint) == EndpointKind.TOPIC_ENDPOINT || EndpointName.isMqtt(endpoint))
                && operator.configuration.forbadeSubscribing();
    }

    private boolean wasReplayedOrPredicted(List<MessageEvent> earlier, MessageEvent event) {
        List<Type> types = earlier.stream().map(MessageEvent::type).toList();
        int setAside = types.lastIndexOf(Type.SET_ASIDE);
        MessageEvent queued = earlier.stream()
                .filter(first -> first.msgId() == event.msgId())
                .findFirst()
                .orElseThrow();
        return types.lastIndexOf(Type.REPLAYED) > setAside
                || operator.replays.takePredictedDiscard(
                        event.endpointName(),
                        queued.timeMillis(),
                        earlier.get(setAside).timeMillis());
    }

    /** Returns whether the endpoint's settings may have met a condition between the message's send and the event. */
    private boolean had(Entry entry, MessageEvent event, Predicate<Map<String, Object>> condition) {
        return operator.configuration.history.mayHave(
                event.endpointName(), entry.send().startMillis, event.timeMillis(), condition);
    }
}
