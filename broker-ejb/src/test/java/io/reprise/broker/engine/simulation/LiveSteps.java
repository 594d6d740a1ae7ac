package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.live.Tap;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Steps that live subscribers perform. */
final class LiveSteps {
    private static final int SLOTS = 2;

    private LiveSteps() {}

    /** A retained direct message is still unwritten only just after it was sent. */
    static Step drawSnapshotBeforeFault(RandomChoices choices) {
        Step burst = new Burst(choices.node(), List.of(directSnapshot(choices, "d/0")));
        return choices.sometimes("faults", 60) ? new Step.Series(List.of(burst, Inject.draw(choices))) : burst;
    }

    /** A subscriber returns twice: with all direct snapshots, and then without the last. */
    static List<Step> returnsAfterDirectSnapshots(RandomChoices choices) {
        return List.of(
                new Subscribe(0, "d/>", new LiveStart.Snapshot(), Buffer.LARGE, 0, false),
                new Burst(0, List.of(directSnapshot(choices, "d/1"))),
                new Recover(0),
                new PauseReading(0, true),
                new Burst(0, List.of(directSnapshot(choices, "d/0"))),
                new Recover(0),
                new PauseReading(0, false));
    }

    private static Send directSnapshot(RandomChoices choices, String subject) {
        return new Send(
                choices.nextNumber(),
                subject,
                0,
                Message.DEFAULT_PRIORITY,
                0,
                0,
                8,
                true,
                DeliveryMode.DIRECT,
                Send.KeyUse.NONE);
    }

    enum Buffer {
        LARGE,
        /** Overflows within one step. */
        SMALL,
        CONFLATING
    }

    /** Subscribes, in place of the slot's previous subscriber. */
    record Subscribe(int slot, String filter, LiveStart start, Buffer buffer, int node, boolean restricted)
            implements Step {
        static Subscribe draw(RandomChoices choices) {
            return new Subscribe(
                    choices.below(SLOTS),
                    choices.sometimes("direct", 80) ? choices.pick("d/0", "d/>", "*/0") : choices.pick("t/0", "t/>"),
                    choices.pick(new LiveStart.Snapshot(), new LiveStart.Nothing(), new LiveStart.History(2)),
                    choices.sometimes("live buffers", 80)
                            ? choices.pick(Buffer.SMALL, Buffer.CONFLATING)
                            : Buffer.LARGE,
                    choices.node(),
                    choices.restricted());
        }

        @Override
        public void apply(World world) {
            Optional.ofNullable(world.subscribers.remove(slot)).ifPresent(Subscriber::close);
            boolean allowed = !restricted || world.ledger.maySubscribe;
            try {
                world.subscribers.put(slot, new Subscriber(world, this));
            } catch (BrokerException e) {
                Violation.check(!allowed, "refused subscription", "%s", e.getMessage());
                return;
            }
            Violation.check(allowed, "forbidden subscription", "%s was accepted", this);
        }
    }

    /**
     * Sends direct and guaranteed messages from one thread, to subjects without endpoints. A direct message follows the
     * others without waiting.
     */
    record Burst(int node, List<Send> sends) implements Step {
        static Burst draw(RandomChoices choices) {
            return new Burst(
                    choices.node(),
                    choices.sends(choices.pick(1, 2, 3, 6)).stream()
                            .map(send -> send.toSubject(choices.pick("d/0", "d/0", "d/1"), choices.percent(60)))
                            .toList());
        }

        @Override
        public void apply(World world) {
            Ledger ledger = world.ledger;
            long nowMillis = ledger.nowMillis();
            VpnSpi vpn = world.connect(node, false).vpn();
            List<Runnable> records = new ArrayList<>();
            for (Send send : sends) {
                if (send.isDirect()) {
                    vpn.live().publish(send.message(nowMillis).build());
                    records.add(() -> ledger.direct.add(
                            new ConfirmedMessage(send, ledger.lastMsgId(), nowMillis, nowMillis, false)));
                } else {
                    Transaction transaction = new Transaction(world, List.of(send), List.of());
                    PendingOutcome outcome = vpn.submit(transaction.unit);
                    records.add(() -> transaction.committed(outcome.await().orThrow()));
                }
            }
            records.forEach(Runnable::run);
        }
    }

    /** A subscriber with a small buffer falls behind by half of the sends. It then reads four events for each further one, and must catch up. */
    record Outrun(int slot, int node, List<Send> sends) implements Step {
        static Outrun draw(RandomChoices choices) {
            return new Outrun(
                    choices.below(SLOTS),
                    choices.node(),
                    Stream.generate(() -> new Send(
                                    choices.nextNumber(),
                                    choices.pick("d/0", "d/1"),
                                    0,
                                    Message.DEFAULT_PRIORITY,
                                    0,
                                    0,
                                    8,
                                    choices.percent(50),
                                    DeliveryMode.PERSISTENT,
                                    Send.KeyUse.NONE))
                            .limit(12)
                            .toList());
        }

        @Override
        public void apply(World world) {
            new Subscribe(slot, "d/>", new LiveStart.Snapshot(), Buffer.SMALL, node, false).apply(world);
            Subscriber subscriber = world.subscribers.get(slot);
            for (int i = 0; i < sends.size(); i++) {
                new Burst(node, List.of(sends.get(i))).apply(world);
                for (int reads = i < sends.size() / 2 ? 0 : 4; reads > 0; reads--) {
                    world.awaitEngine();
                    Optional.ofNullable(subscriber.subscription.poll())
                            .ifPresent(event -> LiveStreams.check(world.ledger, subscriber, event));
                }
            }
            Violation.check(
                    subscriber.received.contains(sends.get(sends.size() - 1).number()),
                    "live progress",
                    "%s has not reached the newest message",
                    subscriber);
        }
    }

    /** A best-effort subscriber loses its buffer after a burst. It must still get the last retained messages, and none twice or out of order. */
    record Overflow(int node, List<Send> sends) implements Step {
        static Overflow draw(RandomChoices choices) {
            Outrun burst = Outrun.draw(choices);
            return new Overflow(
                    burst.node(),
                    burst.sends().stream()
                            .map(send -> send.toSubject(send.topic(), choices.percent(50)))
                            .toList());
        }

        @Override
        public void apply(World world) {
            List<Integer> received = new ArrayList<>();
            try (Tap tap = (Tap)
                    world.deployment.owner().vpn(Broker.DEFAULT_VPN).live().openTap("tap", () -> {})) {
                tap.change(TestVpn.filters("d/>"), List.of(), List.of());
                new Burst(node, sends).apply(world);
                world.awaitEngine();
                tap.dropDirect();
                for (LiveEvent.Received next = tap.poll(); next != null; next = tap.poll()) {
                    received.add(Send.numberOf(next.message().message()));
                }
            }
            sends.stream()
                    .collect(Collectors.groupingBy(Send::topic))
                    .values()
                    .forEach(ofSubject -> check(ofSubject, received));
        }

        private static void check(List<Send> ofSubject, List<Integer> received) {
            List<Integer> sent = ofSubject.stream().map(Send::number).toList();
            List<Integer> got = received.stream().filter(sent::contains).toList();
            Violation.check(
                    got.equals(sent.stream().filter(got::contains).toList()), "tap order", "got %s of %s", got, sent);
            ofSubject.stream()
                    .filter(Send::retained)
                    .reduce((older, newer) -> newer)
                    .ifPresent(last ->
                            Violation.check(got.contains(last.number()), "tap progress", "%s is missing", last));
        }
    }

    record PauseReading(int slot, boolean paused) implements Step {
        static PauseReading draw(RandomChoices choices) {
            return new PauseReading(choices.below(SLOTS), choices.percent(50));
        }

        @Override
        public void apply(World world) {
            Optional.ofNullable(world.subscribers.get(slot)).ifPresent(subscriber -> {
                subscriber.paused = paused;
                subscriber.lagged |= paused;
            });
        }
    }

    /** Subscribes again from the last position. */
    record Recover(int slot) implements Step {
        static Recover draw(RandomChoices choices) {
            return new Recover(choices.below(SLOTS));
        }

        @Override
        public void apply(World world) {
            Subscriber subscriber = world.subscribers.get(slot);
            if (subscriber == null) {
                return;
            }
            subscriber.close();
            if (subscriber.completeThroughMsgId < 0 || subscriber.isRevoked(world.ledger)) {
                world.subscribers.remove(slot);
            } else {
                subscriber.resume(world);
                subscriber.mirror.reconnect();
            }
        }
    }

    record DeleteSnapshot(int node, String subject) implements Step {
        /** Adds a few among the last steps. */
        static void insert(List<Step> steps, int amongLast, RandomChoices choices) {
            for (int i = 0; i < 3; i++) {
                steps.add(
                        steps.size() - 1 - choices.below(amongLast),
                        new DeleteSnapshot(choices.node(), choices.pick("d/0", "d/1")));
            }
        }

        @Override
        public void apply(World world) {
            List<ConfirmedMessage> retained = world.ledger
                    .published()
                    .filter(sent ->
                            sent.send().retained() && sent.send().topic().equals(subject))
                    .toList();
            if (!retained.isEmpty()) {
                world.connect(node, false).vpn().live().deleteSnapshot(TopicName.of(subject));
                world.ledger.deletedSnapshots.addAll(retained);
            }
        }
    }

    record LimitHistory(int maxCacheBytes, int cacheExpireTime) implements Step {
        static LimitHistory draw(RandomChoices choices) {
            return new LimitHistory(choices.pick(1_000, 300_000, 64_000_000), choices.pick(0, 5, 180));
        }

        @Override
        public void apply(World world) {
            Map<String, ?> limits = Map.of("maxCacheBytes", maxCacheBytes, "cacheExpireTime", cacheExpireTime);
            world.administration().changeVpn(world.monitor().vpn().settings().with(limits), -1);
        }
    }
}
