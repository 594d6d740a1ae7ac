package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.history.MessageEvent;
import io.reprise.broker.model.history.MessageEvent.Type;
import io.reprise.broker.model.history.MessageHistory;
import io.reprise.broker.model.history.MessageHistoryPage;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.management.VpnAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Checks that each confirmed message has one history, which ends on exactly the endpoints that still hold the message. */
final class MessageHistories implements Invariant {

    /** A query brings the history up to date, so frequent checks would hide what a crash does to it. */
    private static final int STEPS_BETWEEN_CHECKS = 40;

    /** Its own choices keep the other steps of a seed unchanged. */
    static List<Step> setUp(RandomChoices choices) {
        return choices.percent(60) ? List.of(new Keep()) : List.of();
    }

    record Keep() implements Step {
        @Override
        public void apply(World world) {
            world.administration()
                    .changeVpn(world.monitor().vpn().settings().with(VpnAttributes.MAX_MSG_HISTORY_USAGE, 100L), -1);
            world.ledger.keepsMessageHistory = true;
        }
    }

    @Override
    public void checkIdle(World world) {
        Ledger ledger = world.ledger;
        boolean due = ledger.step() % STEPS_BETWEEN_CHECKS == 0 || ledger.lastIdleStep == ledger.step();
        if (!ledger.keepsMessageHistory || ledger.lostCommit || !due) {
            return;
        }
        Map<Long, MessageHistory> histories = readAll(world);
        for (ConfirmedMessage sent : ledger.confirmed) {
            MessageHistory history = histories.get(sent.msgId());
            Violation.check(
                    history != null && history.count(Type.PUBLISHED) == 1,
                    "message history",
                    "%s has %s",
                    sent,
                    history);
            if (history != null && history.omittedEvents() == 0) {
                ledger.endpoints().stream()
                        .filter(endpoint -> endpoint.replay == null)
                        .forEach(endpoint -> compare(sent, history, endpoint));
            }
        }
    }

    private static Map<Long, MessageHistory> readAll(World world) {
        Map<Long, MessageHistory> histories = new HashMap<>();
        long resumeAt = 0;
        do {
            MessageHistoryPage page = world.administration()
                    .messageHistory(MessageHistoryQuery.latest().resumingAt(resumeAt));
            page.histories().forEach(history -> histories.put(history.msgId(), history));
            resumeAt = page.resumeAt();
        } while (resumeAt != 0);
        return histories;
    }

    private static void compare(ConfirmedMessage sent, MessageHistory history, EndpointLedger endpoint) {
        Set<Long> held = new TreeSet<>();
        for (MessageEvent event : history.events()) {
            if (event.endpointName().equals(endpoint.name)) {
                switch (event.type()) {
                    case QUEUED, COPIED, REPLAYED -> held.add(event.msgId());
                    case SKIPPED, FAILED, RETURNED, SET_ASIDE -> {}
                    default -> held.remove(event.msgId());
                }
            }
        }
        Set<Long> expected = new TreeSet<>();
        endpoint.copies.stream().filter(copy -> copy.sent.equals(sent)).forEach(copy -> expected.add(copy.msgId));
        Violation.check(
                held.equals(expected),
                "message history",
                "%s holds %s of %s, but: %s",
                endpoint.name,
                expected,
                sent,
                history);
    }
}
