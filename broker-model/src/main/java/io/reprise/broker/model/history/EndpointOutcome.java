package io.reprise.broker.model.history;

import io.reprise.broker.model.history.MessageEvent.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * How a message stands on one endpoint.
 *
 * @param outcome {@code waiting} while the endpoint has it, also in flight; otherwise the {@link Type#text} of its last event there
 * @param failures the listed failed attempts there
 */
public record EndpointOutcome(String endpointType, String endpointName, String outcome, long failures) {
    /** @param events those of one endpoint, oldest first; at least one */
    static EndpointOutcome of(List<MessageEvent> events) {
        Set<Long> held = new HashSet<>();
        MessageEvent last = events.get(0);
        for (MessageEvent event : events) {
            // An attempt can end after its message was removed, so it shows a copy only if nothing earlier is known.
            if (event.type().isAttempt() && !event.equals(last)) {
                continue;
            }
            last = event;
            switch (event.type()) {
                case QUEUED, COPIED, REPLAYED, FAILED, RETURNED -> held.add(event.msgId());
                default -> held.remove(event.msgId());
            }
        }
        return new EndpointOutcome(
                last.endpointType(),
                last.endpointName(),
                held.isEmpty() ? last.type().text() : "waiting",
                events.stream().filter(event -> event.type() == Type.FAILED).count());
    }

    /** Returns a phrase such as "waiting on 'billing' after 2 failures". The wording may change. */
    public String description() {
        return outcome + " on '" + endpointName + "'"
                + (failures == 0 ? "" : " after " + failures + (failures == 1 ? " failure" : " failures"));
    }
}
