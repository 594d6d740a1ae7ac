package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;

import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Restore points, and replays of what an endpoint has consumed. The other invariants then check every delivery of such a replay. */
final class ConsumedSteps {
    private ConsumedSteps() {}

    /** A replay from a restore point, and those that took over its work. */
    record Recovery(long beganTick) {}

    private static String drawPoint(RandomChoices choices) {
        return choices.pick("daily", "daily", "weekly");
    }

    static RestorePoints points(World world) {
        return world.deployment.broker(1).replay().restorePoints(Caller.management(Broker.DEFAULT_VPN));
    }

    record CreatePoint(String name) implements Step {
        static CreatePoint draw(RandomChoices choices) {
            return new CreatePoint(drawPoint(choices));
        }

        @Override
        public void apply(World world) {
            points(world).create(RestorePointRequest.named(name).replacing());
            world.ledger.restorePoints.put(name, ++world.ledger.tick);
        }
    }

    record ReplaySincePoint(String name, String point, Selection selection) implements Step {
        static ReplaySincePoint draw(RandomChoices choices) {
            return new ReplaySincePoint(choices.endpoint(), drawPoint(choices), drawSelection(choices));
        }

        @Override
        public void apply(World world) {
            Long pointTick = world.ledger.restorePoints.get(point);
            if (pointTick != null) {
                checkCoverage(world, pointTick);
                world.ledger.endpoint(name).ifPresent(endpoint -> recover(world, endpoint, pointTick));
            }
        }

        private void checkCoverage(World world, long pointTick) {
            List<ConfirmedMessage> logged = world.ledger.logged();
            boolean isComplete = world.ledger.endpoints().stream()
                    .flatMap(endpoint -> endpoint.acks.stream())
                    .allMatch(ack -> !ack.isLostAfter(pointTick) || logged.contains(ack.sent()));
            boolean hasRepeats = world.ledger.endpoints().stream()
                    .map(endpoint -> endpoint.acks.stream()
                            .filter(ack -> ack.isLostAfter(pointTick))
                            .map(ConsumedSelection.Ack::sent)
                            .toList())
                    .anyMatch(consumed -> Set.copyOf(consumed).size() < consumed.size());
            Violation.check(
                    (isComplete && !hasRepeats) || !points(world).get(point).covered(),
                    "restore point",
                    "%s is listed as covered",
                    point);
        }

        private void recover(World world, EndpointLedger endpoint, long pointTick) {
            Recovery unfinished = endpoint.recovery;
            start(
                    world,
                    endpoint,
                    new ConsumedPeriod(Optional.empty(), Optional.empty(), true, point),
                    selection,
                    ack -> ack.isLostAfter(pointTick));
            endpoint.recovery = unfinished != null && pointTick < unfinished.beganTick()
                    ? unfinished
                    : new Recovery(++world.ledger.tick);
            endpoint.copies.stream().filter(copy -> copy.replayed).forEach(copy -> copy.recovery = endpoint.recovery);
            if (endpoint.recovery.equals(unfinished)) {
                checkStartedOver(world, endpoint, endpoint.recovery.beganTick());
            }
        }

        /** A point that has some work of the first attempt would get it again from the second. */
        private static void checkStartedOver(World world, EndpointLedger endpoint, long beganTick) {
            world.ledger.restorePoints.forEach((later, tick) -> Violation.check(
                    endpoint.acks.stream().noneMatch(ack -> beganTick < ack.tick() && ack.tick() < tick)
                            || !points(world).get(later).covered(),
                    "restore point",
                    "%s is listed as covered",
                    later));
        }
    }

    /** The bounds are the times of two of the endpoint's acknowledgements, given in percent of their number. */
    record ReplayPeriod(String name, int fromPercent, int toPercent, Selection selection) implements Step {
        static ReplayPeriod draw(RandomChoices choices) {
            return new ReplayPeriod(
                    choices.endpoint(), choices.pick(0, 30, 60), choices.pick(60, 99), drawSelection(choices));
        }

        @Override
        public void apply(World world) {
            world.ledger
                    .endpoint(name)
                    .filter(endpoint -> !endpoint.acks.isEmpty())
                    .ifPresent(endpoint -> {
                        Instant from = timeAt(endpoint, fromPercent);
                        Instant to = timeAt(endpoint, toPercent);
                        start(
                                world,
                                endpoint,
                                new ConsumedPeriod(Optional.of(from), Optional.of(to), true),
                                selection,
                                ack -> ack.isBetween(from.toEpochMilli(), to.toEpochMilli()));
                    });
        }

        private static Instant timeAt(EndpointLedger endpoint, int percent) {
            return Instant.ofEpochMilli(
                    endpoint.acks.get(endpoint.acks.size() * percent / 100).timeMillis());
        }
    }

    private static Selection drawSelection(RandomChoices choices) {
        return choices.sometimes("replay selectors", 30) ? choices.pick(Selection.values()) : Selection.ALL;
    }

    private static void start(
            World world,
            EndpointLedger endpoint,
            ConsumedPeriod period,
            Selection selection,
            Predicate<ConsumedSelection.Ack> isSelected) {
        Set<ConfirmedMessage> consumed = endpoint.acks.stream()
                .filter(isSelected)
                .map(ConsumedSelection.Ack::sent)
                .collect(Collectors.toSet());
        List<ConfirmedMessage> logged =
                world.ledger.logged().stream().filter(consumed::contains).toList();
        ReplayRequest request = new ReplayRequest(
                new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 0, selection.text, true, Optional.of(period));
        ReplayPreview dryRun = world.replay().preview(MANAGEMENT, endpoint.kind(), endpoint.name, request);
        Violation.check(
                dryRun.missingMsgs() == consumed.size() - logged.size()
                        && (dryRun.unrecordedBeforeMillis() == 0
                                || endpoint.createdTick
                                        >= world.ledger.restorePoints.getOrDefault(
                                                period.restorePoint(), Long.MAX_VALUE)),
                "consumed messages",
                "%s, but the log has %s of %s",
                dryRun,
                logged,
                consumed);
        world.replay().start(MANAGEMENT, endpoint.kind(), endpoint.name, request);
        ReplayLedger.startSelected(
                endpoint, logged.stream().filter(selection::selects).toList(), 0, true);
        endpoint.replay.follow(
                endpoint,
                endpoint.acks.stream()
                        .filter(isSelected)
                        .sorted(Comparator.comparingLong(ConsumedSelection.Ack::orderTick))
                        .map(ConsumedSelection.Ack::sent)
                        .toList());
        endpoint.replay.checkDryRun(endpoint, dryRun, false);
    }
}
