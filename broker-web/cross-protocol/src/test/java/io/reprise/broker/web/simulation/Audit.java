package io.reprise.broker.web.simulation;

import static io.reprise.broker.web.simulation.SettingsHistory.is;

import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.history.MessageEvent;
import io.reprise.broker.model.history.MessageEvent.Type;
import io.reprise.broker.model.history.MessageHistory;
import io.reprise.broker.model.history.MessageHistoryPage;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.web.simulation.ClientLedger.Entry;
import io.reprise.broker.web.simulation.ClientLedger.Receipt;
import io.reprise.broker.web.simulation.Unit.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Compares what the clients were told with the broker's history of each message, after the endpoints were drained.
 *
 * <ul>
 *   <li>A confirmed send is stored intact and reaches its endpoints. A refused one is not stored, and a transaction is all or nothing.
 *   <li>A message is stored twice only if its client may have resent it without duplicate detection. It is not consumed again after a
 *       confirmed acknowledgement, unless a replay interrupted its delivery.
 *   <li>A stored acknowledgement comes from an application that has the message, apart from the window that a crash leaves.
 *   <li>Every other removal has a cause that the settings, a consumer or the operator gave.
 *   <li>A replay delivers at least what its dry run matched, and discards no more of the earlier messages than that predicted.
 * </ul>
 */
final class Audit {
    private static final Set<Type> ARRIVALS = Set.of(Type.QUEUED, Type.REPLAYED, Type.COPIED);

    private final Round round;
    private final Operator operator;
    private final SettingsHistory settings;
    private final RemovalCauses causes;
    private final Map<String, List<MessageHistory>> histories = new HashMap<>();

    Audit(Round round, Operator operator) {
        this.round = round;
        this.operator = operator;
        settings = operator.configuration.history;
        causes = new RemovalCauses(operator);
    }

    void run() {
        readHistories();
        for (String endpoint : operator.configuration.endpoints()) {
            operator.replays.checkLast(endpoint);
        }
        for (Entry entry : round.ledger.entries()) {
            checkSend(entry);
            if (stored(entry.message()).stream().allMatch(history -> history.omittedEvents() == 0)) {
                operator.configuration.endpoints().forEach(endpoint -> checkEndpoint(entry, endpoint));
            }
            if (entry.send().outcome() == Outcome.CONFIRMED) {
                round.count(protocol(entry.send()) + " sent");
            }
            entry.receipts().forEach(receipt -> round.count(protocol(receipt.unit()) + " received"));
        }
    }

    private static String protocol(Unit unit) {
        return unit.session.replaceFirst("\\d.*", "");
    }

    private void readHistories() {
        long position = 0;
        do {
            MessageHistoryPage page = read(MessageHistoryQuery.latest().resumingAt(position));
            page.histories().stream().filter(history -> history.msgId() != 0).forEach(this::add);
            position = page.resumeAt();
        } while (position != 0);
    }

    private MessageHistoryPage read(MessageHistoryQuery query) {
        return round.vpn.call(administration -> administration.messageHistory(query));
    }

    private MessageHistory readAgain(MessageHistory history) {
        return read(MessageHistoryQuery.msgId(history.msgId())).histories().get(0);
    }

    private void add(MessageHistory history) {
        String key =
                history.correlationId().isEmpty() ? history.topic().replaceFirst(".*/", "") : history.correlationId();
        histories
                .computeIfAbsent(key, first -> new ArrayList<>())
                .add(history.omittedEvents() == 0 ? history : readAgain(history));
    }

    private List<MessageHistory> stored(SentMessage message) {
        return histories.getOrDefault(message.key(), List.of());
    }

    /** If the client does not know the outcome of a transaction, its first send shows it. The rest must agree. */
    private Outcome outcome(Unit unit) {
        if (unit.outcome() != Outcome.UNKNOWN || unit.sends.isEmpty()) {
            return unit.outcome();
        }
        return stored(unit.sends.get(0)).isEmpty() ? Outcome.NO_EFFECT : Outcome.CONFIRMED;
    }

    private void checkSend(Entry entry) {
        int times = stored(entry.message()).size();
        if (outcome(entry.send()) == Outcome.CONFIRMED) {
            require(times > 0, entry, "was not stored, although its send or transaction succeeded");
            require(times < 2 || entry.send().repeatable, entry, "was stored twice");
        } else {
            require(times == 0, entry, "was stored, although its send or transaction failed");
        }
    }

    private void checkEndpoint(Entry entry, String endpoint) {
        List<MessageEvent> all = new ArrayList<>();
        for (MessageHistory history : stored(entry.message())) {
            List<MessageEvent> events = history.events().stream()
                    .filter(event -> event.endpointName().equals(endpoint))
                    .toList();
            all.addAll(events);
            require(!events.isEmpty() || !mustReach(entry, history, endpoint), entry, "did not reach " + endpoint);
            checkRemovals(entry, history, events);
        }
        checkAcknowledgements(entry, endpoint, all);
    }

    private boolean mustReach(Entry entry, MessageHistory history, String endpoint) {
        long fromMillis = entry.send().startMillis;
        long toMillis =
                Math.max(entry.send().endMillis(), history.events().get(0).timeMillis());
        String topic = entry.message().topic();
        Predicate<Map<String, Object>> withholds =
                is("sourceTopic", topic).and(is("exclusive", true)).and(is("enabled", true));
        // If a new owner decides an XA transaction, its history names no client and no skipped endpoints.
        boolean lacksSkips = history.events().get(0).clientUsername().isEmpty();
        if (lacksSkips && settings.mayHave(endpoint, fromMillis, toMillis, RemovalCauses.MAY_SKIP)) {
            return false;
        }
        return !settings.mayHave(endpoint, fromMillis, toMillis, values -> !Configuration.attracts(values, topic))
                && !mayBeForbidden(endpoint)
                && Configuration.DIVERTS.stream()
                        .noneMatch(divert -> settings.mayHave(divert.label(), fromMillis, toMillis, withholds));
    }

    /** An MQTT session loses a subscription that the access rules forbid, with its messages. */
    private boolean mayBeForbidden(String endpoint) {
        return EndpointName.isMqtt(endpoint) && operator.configuration.forbadeSubscribing();
    }

    private void checkRemovals(Entry entry, MessageHistory history, List<MessageEvent> events) {
        Map<Long, MessageEvent> open = new HashMap<>();
        for (int i = 0; i < events.size(); i++) {
            MessageEvent event = events.get(i);
            if (ARRIVALS.contains(event.type())) {
                open.put(event.msgId(), event);
            } else if (!Set.of(Type.FAILED, Type.RETURNED, Type.SET_ASIDE).contains(event.type())) {
                open.remove(event.msgId());
                round.count("messages " + event.type().text());
                require(
                        causes.explain(entry, events.subList(0, i), event),
                        entry,
                        "left without a cause: " + event.description());
            }
        }
        open.values()
                .forEach(arrival -> require(
                        isStillQueued(arrival) || !readAgain(history).equals(history),
                        entry,
                        "vanished from " + arrival.endpointName()));
    }

    /** A send that was under way can be stored after the drain. */
    private boolean isStillQueued(MessageEvent arrival) {
        String endpoint = arrival.endpointName();
        return round.vpn
                .call(administration ->
                        administration.messages(Vpn.kind(endpoint), endpoint).message(arrival.msgId()))
                .isPresent();
    }

    private void checkAcknowledgements(Entry entry, String endpoint, List<MessageEvent> events) {
        List<Outcome> receipts = entry.receipts().stream()
                .filter(receipt -> receipt.endpoint().equals(endpoint))
                .map(receipt -> outcome(receipt.unit()))
                .toList();
        long arrivals =
                events.stream().filter(event -> ARRIVALS.contains(event.type())).count();
        require(receipts.isEmpty() || arrivals > 0, entry, "was received from " + endpoint + ", where it never was");
        require(
                Collections.frequency(receipts, Outcome.CONFIRMED) <= arrivals + allowedRepeats(entry, endpoint),
                entry,
                "was consumed twice from " + endpoint);
        long acknowledged = events.stream()
                .filter(event -> event.type() == Type.ACKNOWLEDGED)
                .count();
        if (acknowledged > receipts.size() - Collections.frequency(receipts, Outcome.NO_EFFECT)
                && !isWithheld(entry, endpoint)) {
            require(
                    round.ledger.takeInterruptedReceive(endpoint),
                    entry,
                    "was acknowledged on " + endpoint + ", but not by an application");
            round.count("receives interrupted by a fault");
        }
    }

    /** A replay repeats a delivery only if it starts or is cancelled before that delivery is settled, and a later one follows. */
    private long allowedRepeats(Entry entry, String endpoint) {
        long[] settledMillis = entry.receipts().stream()
                .filter(receipt -> receipt.endpoint().equals(endpoint) && outcome(receipt.unit()) == Outcome.CONFIRMED)
                .mapToLong(receipt -> receipt.unit().endMillis())
                .sorted()
                .toArray();
        return settledMillis.length < 2
                ? 0
                : operator.replays.interruptions(
                        endpoint, entry.send().startMillis, settledMillis[settledMillis.length - 2]);
    }

    /** An MQTT session drops a diverted message whose own topic it did not subscribe to. */
    private boolean isWithheld(Entry entry, String endpoint) {
        return mayBeForbidden(endpoint)
                || (EndpointName.isMqtt(endpoint)
                        && !settings.mayHave(
                                endpoint,
                                0,
                                Long.MAX_VALUE,
                                values -> Configuration.attracts(
                                        values, entry.message().topic())));
    }

    private void require(boolean holds, Entry entry, String otherwise) {
        if (!holds) {
            StringBuilder text = new StringBuilder(entry.message().key() + " " + otherwise);
            text.append("\n  ").append(entry.message()).append(": ").append(entry.send());
            for (Receipt receipt : entry.receipts()) {
                text.append("\n  Received from ")
                        .append(receipt.endpoint())
                        .append(": ")
                        .append(receipt.unit());
            }
            stored(entry.message()).forEach(history -> text.append("\n  ").append(history));
            round.journal.violation(text.toString());
        }
    }
}
