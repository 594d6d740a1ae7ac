package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;

import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Queues without consumers that take all the quota and heap that they can get, beside the queue of {@link NeighbourProgress}. */
final class NeighbourSteps {
    static final long BACKLOG_MEMORY_BYTES = 40_000;

    private static final int STEPS = 20;
    private static final int TTL_MILLIS = 1_000;
    private static final int MAX_FLOOD_COMMITS = 300;
    private static final List<String> STALLED = List.of("a", "b");

    private NeighbourSteps() {}

    static List<Step> draw(long seed) {
        RandomChoices choices = new RandomChoices(seed);
        List<Step> steps = new ArrayList<>(
                List.of(new SetUp(choices.pick(300_000, 500_000, 5_000_000), choices.pick(500_000, 5_000_000))));
        while (steps.size() <= STEPS) {
            String queue = choices.oneOf(STALLED);
            steps.add(
                    switch (choices.below(10)) {
                        case 0, 1, 2, 3 ->
                            new Flood(queue, choices.pick(10, 3_000, 4_000), choices.percent(70), choices.node());
                        case 4, 5 -> new TimeSteps.Advance(2 * TTL_MILLIS, true);
                        case 6 -> Inject.draw(choices);
                        default -> new Operate(queue, choices.pick(Action.values()));
                    });
        }
        steps.add(new ReserveSteps.FillSubscription());
        if (choices.percent(30)) {
            steps.add(new ReserveSteps.PassOn(STALLED.get(0), STALLED.get(1)));
        }
        steps.add(new DrainAtLimit(STALLED));
        return steps;
    }

    record SetUp(int queueBytes, int deadMessageQueueBytes) implements Step {
        @Override
        public void apply(World world) {
            AdministrationSpi vpn = world.administration();
            vpn.changeVpn(vpn.vpn().settings().with(Map.of("maxMsgSpoolUsage", 1, "spoolReservePercent", 10)), -1);
            vpn.changeEndpoint(
                    QUEUE, Ledger.DEAD, TestVpn.queue().with(Map.of("maxMsgSpoolBytes", deadMessageQueueBytes)), -1);
            EndpointSettings stalled = EndpointSettings.standard(QUEUE)
                    .with(Map.of("maxMsgSpoolBytes", queueBytes, "deadMsgQueue", Ledger.DEAD));
            STALLED.forEach(queue -> vpn.createEndpoint(QUEUE, queue, stalled, TestVpn.filters(queue)));
            world.createEndpoint(
                    QUEUE, NeighbourProgress.QUEUE_NAME, Map.of(), TestVpn.filters(NeighbourProgress.QUEUE_NAME));
        }
    }

    /** Sends until not even one message is accepted. Small messages run out of heap first, and large ones out of quota. */
    record Flood(String queue, int bodyBytes, boolean expiring, int node) implements Step {
        @Override
        public void apply(World world) {
            TestClient caller = world.connect(node, false);
            Message message = Message.to(TopicName.of(queue))
                    .bytes(new byte[bodyBytes])
                    .property("JMSXGroupID", "k")
                    .ttlMillis(expiring ? TTL_MILLIS : 0)
                    .build();
            for (int perCommit = 32, commits = 0; perCommit > 0; commits++) {
                Violation.check(commits < MAX_FLOOD_COMMITS, "heap limit", "'%s' is never refused", queue);
                WorkUnit unit = new WorkUnit().withPublishes(Collections.nCopies(perCommit, message));
                if (!Refusals.OF_CLIENTS.attempt(() -> caller.vpn().commit(unit).orThrow())) {
                    perCommit /= 2;
                }
            }
        }
    }

    enum Action {
        PURGE,
        PURGE_DEAD_LETTERS,
        DEAD_LETTER,
        RETRY,
        REPLAY,
        CANCEL_REPLAY,
        DISCARD_OLD
    }

    record Operate(String queue, Action action) implements Step {
        @Override
        public void apply(World world) {
            AdministrationSpi vpn = world.administration();
            Refusals.OF_ACTIONS.attempt(() -> {
                switch (action) {
                    case PURGE -> vpn.messages(QUEUE, queue).delete("");
                    case PURGE_DEAD_LETTERS -> vpn.messages(QUEUE, Ledger.DEAD).delete("");
                    case DEAD_LETTER -> vpn.messages(QUEUE, queue).deadLetter("");
                    case RETRY -> vpn.messages(QUEUE, Ledger.DEAD).retry("");
                    case REPLAY ->
                        world.replay().start(MANAGEMENT, QUEUE, queue, ReplayRequest.from(new ReplayStart.Beginning()));
                    case CANCEL_REPLAY -> world.replay().cancel(MANAGEMENT, QUEUE, queue);
                    case DISCARD_OLD ->
                        vpn.endpoint(QUEUE, queue)
                                .ifPresent(view -> vpn.changeEndpoint(
                                        QUEUE,
                                        queue,
                                        view.settings()
                                                .with(EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD),
                                        -1));
                }
            });
        }
    }
}
