package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import java.time.Instant;
import java.util.List;

/**
 * Replays from the time of a message that may have been trimmed. The replay is refused exactly if it would lack a message and does not accept that.
 *
 * @param percent the message's position among all that were ever logged
 * @param laterMillis how long after that message the range begins
 */
record ReplayFromTime(String name, int percent, int laterMillis, boolean acceptGap) implements Step {
    static ReplayFromTime draw(RandomChoices choices) {
        return new ReplayFromTime(
                choices.endpoint(), choices.pick(0, 20, 50, 90), choices.pick(0, 1), choices.percent(30));
    }

    @Override
    public void apply(World world) {
        List<ConfirmedMessage> ever = world.ledger.loggedAfter(0);
        if (ever.isEmpty()) {
            return;
        }
        long fromMillis = ever.get(ever.size() * percent / 100).storedMillis() + laterMillis;
        if (fromMillis <= world.ledger.nowMillis()) {
            world.ledger.endpoint(name).ifPresent(endpoint -> start(world, endpoint, fromMillis));
        }
    }

    private void start(World world, EndpointLedger endpoint, long fromMillis) {
        List<ConfirmedMessage> left = since(world.ledger.logged(), fromMillis);
        boolean hasGap =
                left.size() < since(world.ledger.loggedAfter(0), fromMillis).size();
        ReplayStart from = new ReplayStart.FromTime(Instant.ofEpochMilli(fromMillis), acceptGap);
        ReplayRequest request = new ReplayRequest(from, new ReplayEnd.WholeLog(), 0, "", true);
        ReplayPreview dryRun = world.replay().preview(MANAGEMENT, endpoint.kind(), name, request);
        Violation.check(
                dryRun.hasGap() == hasGap, "dry run", "%s from %d should have hasGap=%b", dryRun, fromMillis, hasGap);
        boolean isRefused = false;
        try {
            world.replay().start(MANAGEMENT, endpoint.kind(), name, request);
            ReplayLedger.start(endpoint, left, 0, true, copy -> false);
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.REPLAY_START_TIME_NOT_AVAILABLE) {
                throw e;
            }
            isRefused = true;
        }
        Violation.check(
                isRefused == (hasGap && !acceptGap), "whole range", "%s: gap %b, refused %b", this, hasGap, isRefused);
    }

    private static List<ConfirmedMessage> since(List<ConfirmedMessage> messages, long millis) {
        return messages.stream().filter(sent -> sent.storedMillis() >= millis).toList();
    }
}
