package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Replays and the replay log. Positions in the log are given in percent of its length. */
final class ReplaySteps {
    private ReplaySteps() {}

    static void createLog(AdministrationSpi vpn) {
        vpn.createReplayLog(World.REPLAY_LOG, logSettings(true));
        vpn.addReplayLogFilter(World.REPLAY_LOG, TopicFilter.of(Send.LOGGED_TOPICS));
    }

    private static ReplayLogSettings logSettings(boolean ingress) {
        return ReplayLogSettings.DEFAULTS.with(Map.of(
                "ingressEnabled",
                ingress,
                "egressEnabled",
                true,
                "topicFilterEnabled",
                true,
                "maxSpoolUsage",
                World.REPLAY_LOG_BYTES / 1_000_000));
    }

    record StartReplay(
            String name, int fromPercent, int toPercent, int ratePerSecond, Selection selection, ReplayBacklog backlog)
            implements Step {
        static StartReplay draw(RandomChoices choices) {
            return new StartReplay(
                    choices.endpoint(),
                    choices.pick(0, 0, 30, 60),
                    choices.pick(100, 100, 70),
                    choices.sometimes("replay rates", 60) ? choices.pick(1, 2) : 0,
                    choices.sometimes("replay selectors", 50) ? choices.pick(Selection.values()) : Selection.ALL,
                    choices.sometimes("kept backlogs", 50)
                            ? ReplayBacklog.KEEP
                            : choices.pick(ReplayBacklog.IN_ORDER, ReplayBacklog.IN_ORDER, ReplayBacklog.DISCARD));
        }

        @Override
        public void apply(World world) {
            world.ledger.endpoint(name).ifPresent(endpoint -> start(world, endpoint));
        }

        private void start(World world, EndpointLedger endpoint) {
            List<ConfirmedMessage> log = world.ledger.logged();
            int from = log.size() * fromPercent / 100;
            int to = Math.min(log.size(), Math.max(from + 1, log.size() * toPercent / 100));
            ReplayRequest request = new ReplayRequest(
                    from == 0
                            ? new ReplayStart.Beginning()
                            : new ReplayStart.AfterMessage(id(world, log.get(from - 1))),
                    to == log.size() ? new ReplayEnd.WholeLog() : new ReplayEnd.AtMessage(id(world, log.get(to - 1))),
                    ratePerSecond,
                    selection.text,
                    backlog,
                    Optional.empty());
            ReplayPreview dryRun = world.replay().preview(MANAGEMENT, endpoint.kind(), name, request);
            long held =
                    world.monitor().endpointStatistics(endpoint.kind(), name).totalMsgCount();
            Violation.check(
                    dryRun.removedMsgs() + dryRun.replacedMsgs() + dryRun.keptMsgs() == held,
                    "dry run",
                    "%s does not account for the %d messages on %s",
                    dryRun,
                    held,
                    name);
            world.replay().start(MANAGEMENT, endpoint.kind(), name, request);
            List<ConfirmedMessage> selected =
                    log.subList(from, to).stream().filter(selection::selects).toList();
            boolean discards = backlog.equals(ReplayBacklog.DISCARD);
            ReplayLedger.start(endpoint, selected, ratePerSecond, backlog.heldBack(), copy -> discards);
            endpoint.replay.checkDryRun(endpoint, dryRun, discards);
        }
    }

    /**
     * Previews a replay that discards the backlog, sends another message, and starts the replay as previewed. It may discard only what the
     * preview counted. After every other send, the log is trimmed and waiting messages are deleted too.
     */
    record DiscardAsPreviewed(String name, int ratePerSecond, Selection selection, int number) implements Step {
        static DiscardAsPreviewed draw(RandomChoices choices) {
            return new DiscardAsPreviewed(
                    choices.endpoint(), choices.pick(0, 1), choices.pick(Selection.values()), choices.nextNumber());
        }

        @Override
        public void apply(World world) {
            world.ledger
                    .endpoint(name)
                    .filter(endpoint -> endpoint.replay == null)
                    .ifPresent(endpoint -> start(world, endpoint));
        }

        private void start(World world, EndpointLedger endpoint) {
            ReplayRequest request = new ReplayRequest(
                    new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), ratePerSecond, selection.text, false);
            ReplayPreview preview = world.replay().preview(MANAGEMENT, endpoint.kind(), name, request);
            List<ExpectedCopy> covered = endpoint.copies.stream()
                    .filter(copy -> copy.msgId <= preview.discardThroughMsgId())
                    .toList();
            List<ConfirmedMessage> replayedBefore = ReplayLedger.deliverable(endpoint, selected(world));
            for (Step step : meanwhile()) {
                step.apply(world);
                world.checkWithinStep.run();
            }
            List<ConfirmedMessage> dropped = new ArrayList<>(replayedBefore);
            dropped.removeAll(selected(world));
            try {
                world.replay()
                        .start(MANAGEMENT, endpoint.kind(), name, request.with(ReplayBacklog.discardAsIn(preview)));
            } catch (BrokerException refused) {
                if (!dropped.isEmpty() && String.valueOf(refused.getMessage()).contains("Preview the replay again")) {
                    return;
                }
                throw refused;
            }
            List<ExpectedCopy> uncounted = endpoint.copies.stream()
                    .filter(copy -> covered.contains(copy) && dropped.contains(copy.sent))
                    .toList();
            Violation.check(uncounted.isEmpty(), "discard", "%s did not count %s", preview, uncounted);
            ReplayLedger.start(endpoint, selected(world), ratePerSecond, false, covered::contains);
        }

        private List<Step> meanwhile() {
            Step send = new SendSteps.Publish(0, false, List.of(Send.plain(number, 8)));
            return number % 2 == 0
                    ? List.of(send)
                    : List.of(
                            send, new Trim(50), new EndpointSteps.MessageAction(name, Selection.CORRELATION_ID, false));
        }

        private List<ConfirmedMessage> selected(World world) {
            return world.ledger.logged().stream().filter(selection::selects).toList();
        }
    }

    private static ReplicationGroupMsgId id(World world, ConfirmedMessage logged) {
        LoggedMessage found =
                world.monitor().replayLog().after(logged.msgId() - 1, 1).get(0);
        Violation.check(found.msgId() == logged.msgId(), "replay log", "%s is not in the log", logged);
        return found.id();
    }

    /** Asks for a start that is not in the log. {@link Conservation} detects any effect, also on a running replay. */
    record RefusedReplay(String name) implements Step {
        static RefusedReplay draw(RandomChoices choices) {
            return new RefusedReplay(choices.endpoint());
        }

        @Override
        public void apply(World world) {
            world.ledger.endpoint(name).ifPresent(endpoint -> {
                ReplicationGroupMsgId unknown =
                        new ReplicationGroupMsgId(world.monitor().vpn().origin() + 1, 1);
                try {
                    world.replay()
                            .start(
                                    MANAGEMENT,
                                    endpoint.kind(),
                                    name,
                                    ReplayRequest.from(new ReplayStart.AfterMessage(unknown)));
                } catch (BrokerException e) {
                    return;
                }
                throw new Violation("forbidden replay", this + " was accepted", null);
            });
        }
    }

    /** Fills the log with single commits, starts a slow replay of all of it, and sends less than the rest of the quota. */
    record ReplayFullLog(String name, List<Integer> numbers) implements Step {
        static final int SENDS = 33;
        private static final int SENDS_AFTER_START = 3;
        private static final int BODY_BYTES = 62_000;

        static ReplayFullLog draw(RandomChoices choices) {
            return new ReplayFullLog(
                    choices.endpoint(),
                    Stream.generate(choices::nextNumber).limit(SENDS).toList());
        }

        @Override
        public void apply(World world) {
            for (int i = 0; i < SENDS; i++) {
                if (i == SENDS - SENDS_AFTER_START) {
                    new StartReplay(name, 0, 100, 1, Selection.ALL, ReplayBacklog.IN_ORDER).apply(world);
                    world.checkWithinStep.run();
                }
                new SendSteps.Publish(0, false, List.of(Send.plain(numbers.get(i), BODY_BYTES))).apply(world);
                world.checkWithinStep.run();
            }
        }
    }

    record CancelReplay(String name) implements Step {
        static CancelReplay draw(RandomChoices choices) {
            return new CancelReplay(choices.endpoint());
        }

        @Override
        public void apply(World world) {
            world.ledger
                    .endpoint(name)
                    .filter(endpoint -> endpoint.replay != null)
                    .ifPresent(endpoint -> {
                        world.replay().cancel(MANAGEMENT, endpoint.kind(), name);
                        ReplayLedger.fail(endpoint);
                    });
        }
    }

    record SetLogging(boolean enabled) implements Step {
        static SetLogging draw(RandomChoices choices) {
            return new SetLogging(choices.percent(40));
        }

        @Override
        public void apply(World world) {
            world.administration().changeReplayLog(World.REPLAY_LOG, logSettings(enabled), -1);
            world.ledger.logging = enabled;
        }
    }

    /** Gives the log an age limit for one run of the background tasks. */
    record LimitAge(int seconds) implements Step {
        static LimitAge draw(RandomChoices choices) {
            return new LimitAge(choices.pick(1, 3, 10));
        }

        @Override
        public void apply(World world) {
            // A running replay may postpone the trim. The audited traces cover that.
            if (world.ledger.endpoints().stream().anyMatch(endpoint -> endpoint.replay != null)) {
                return;
            }
            ReplayLogSettings unlimited = logSettings(world.ledger.logging);
            world.administration().changeReplayLog(World.REPLAY_LOG, unlimited.with(Map.of("maxMsgAge", seconds)), -1);
            new TimeSteps.Advance(0, true).apply(world);
            world.administration().changeReplayLog(World.REPLAY_LOG, unlimited, -1);
            world.ledger.logged().stream()
                    .filter(sent -> world.ledger.nowMillis() - sent.storedMillis() > seconds * 1_000L)
                    .forEach(world.ledger::trimThrough);
        }
    }

    record Trim(int percent) implements Step {
        static Trim draw(RandomChoices choices) {
            return new Trim(choices.pick(20, 50, 99));
        }

        @Override
        public void apply(World world) {
            List<ConfirmedMessage> log = world.ledger.logged();
            int count = log.size() * percent / 100;
            if (count == 0) {
                return;
            }
            long trimmed = world.administration().replayLog().trimBefore(id(world, log.get(count)));
            Violation.check(trimmed == count, "replay log", "trimmed %d messages instead of %d", trimmed, count);
            world.ledger.forceTrimThrough(log.get(count - 1));
        }
    }
}
