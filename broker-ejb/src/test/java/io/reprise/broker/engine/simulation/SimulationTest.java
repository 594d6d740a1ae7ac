package io.reprise.broker.engine.simulation;

import static io.reprise.broker.model.documentation.CampaignPage.format;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.documentation.CampaignPage;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.testing.Samples;
import io.reprise.broker.model.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs <em>traces</em>, which are lists of random steps, on the real engine with an in-memory store and a settable clock, alone and on
 * three nodes. docs/design/FAULT-TESTS.md says how to repeat a failure, and what is not checked. There are four kinds of trace:
 *
 * <ul>
 *   <li><b>Ledger</b> traces are compared with a {@link Ledger}, which predicts the broker's state. They mix endpoint settings, diverts,
 *       four kinds of consumer, remote connections, XA, slots, replays, live subscribers, access changes, handovers and crashes, also
 *       within a commit. After each step, the guarantees of the manual and their alarms must hold.
 *   <li><b>Audited</b> traces change any setting after any step, and create and delete objects. The {@link Audit} reads each commit. The
 *       broker must apply a change or refuse it whole, a prepared transaction must still commit, and no message may be stuck at the end.
 *   <li><b>Outage</b> traces stop and start the service behind a bean, with poison messages, prepared transactions and restarts. They check
 *       the pace, counts and order of probes, that a pause survives a restart, and that it ends.
 *   <li><b>Neighbour</b> traces flood two queues until a quota or the heap's limit refuses them. After each step, a small queue must still
 *       accept, deliver and dead-letter. At the end, an overfilled durable subscription must miss no confirmed message, an MQTT queue that
 *       misses one must be recorded as ended, and the flooded queues must drain.
 * </ul>
 *
 * <p>A clean failure is not enough. Waiting consumers must get what they may receive, and untried messages and due retries must take turns.
 * A replay whose consumer keeps up must complete, unless an operator or the log's whole quota has forced a trim up to its position. A live
 * subscriber that reads faster than its subjects change must reach the live messages.
 */
class SimulationTest {
    private static final int SINGLE_RUNS = Samples.of(100);
    private static final int CLUSTER_RUNS = Samples.of(5);
    private static final int AUDITED_RUNS = Samples.of(40);
    private static final int OUTAGE_RUNS = Samples.of(40);
    private static final int NEIGHBOUR_RUNS = Samples.of(24);

    /** A run in a cluster takes far longer, because failover is timed by the real clock. */
    private static final int CLUSTER_EVERY = 12;

    private final Search search = new Search();

    @Test
    void singleServerKeepsItsGuarantees() {
        run(SINGLE_RUNS, Trace.Mode.SINGLE);
    }

    @Test
    void clusterKeepsItsGuarantees() {
        run(CLUSTER_RUNS, Trace.Mode.CLUSTER);
    }

    @Test
    void noChangeLosesAMessage() {
        run(AUDITED_RUNS, Trace.Mode.AUDITED_SINGLE);
        run(1, Trace.Mode.AUDITED_CLUSTER);
    }

    @Test
    void probesKeepOrderAndCountsThroughOutages() {
        run(OUTAGE_RUNS, Trace.Mode.OUTAGE_SINGLE);
        run(1, Trace.Mode.OUTAGE_CLUSTER);
    }

    @Test
    void aSmallQueueWorksWhateverItsNeighboursHold() {
        run(NEIGHBOUR_RUNS, Trace.Mode.NEIGHBOUR_SINGLE);
        run(1, Trace.Mode.NEIGHBOUR_CLUSTER);
    }

    /** A random trace need not end at a limit. These do, with a backlog that waits, has expired, or is passed on. */
    @ParameterizedTest
    @CsvSource({
        "10, backlogMemory, waits", "10, backlogMemory, expires", "10, backlogMemory, moves",
        "3000, spoolReservePercent, waits", "3000, spoolReservePercent, expires", "3000, spoolReservePercent, moves"
    })
    void aBacklogDrainsFromEachLimit(int bodyBytes, String limit, String fate) {
        Step isAtLimit = world -> assertThatThrownBy(world.connect(0, false)
                        .vpn()
                        .commit(WorkUnit.publishing(TestVpn.message("a", "x".repeat(5_000))))::orThrow)
                .hasMessageContaining(limit);
        List<Step> steps = new ArrayList<>(List.of(
                new NeighbourSteps.SetUp(5_000_000, 5_000_000),
                new NeighbourSteps.Flood("a", bodyBytes, fate.equals("expires"), 0),
                isAtLimit,
                new ReserveSteps.FillSubscription()));
        if (fate.equals("moves")) {
            steps.add(new ReserveSteps.PassOn("a", "b"));
            steps.add(world -> assertThat(
                            world.monitor().messages(EndpointKind.QUEUE, "a").count())
                    .isZero());
        }
        steps.add(new DrainAtLimit(List.of("a", "b")));

        assertKeepsGuarantees(Trace.of(0, Trace.Mode.NEIGHBOUR_SINGLE, steps));
    }

    /** The random traces rarely have a backlog of both kinds. */
    @ParameterizedTest
    @EnumSource(names = {"EXCLUSIVE", "SHARED", "PARTITIONED", "GROUPED"})
    void failingBacklogTakesTurnsWithUntriedMessages(EndpointSteps.Type type) {
        List<Step> steps = new ArrayList<>(List.of(
                new EndpointSteps.Create("a", type, "t/>"),
                new EndpointSteps.Configure("a", Map.of("maxRedelivery", 0, "redeliveryDelayEnabled", true)),
                new SendSteps.Publish(
                        0,
                        false,
                        IntStream.rangeClosed(1, 30)
                                .mapToObj(SimulationTest::send)
                                .toList()),
                new ConsumerSteps.Bind(0, "a", Client.Kind.POLLING, Selection.ALL, 1, 0, false)));
        for (int i = 0; i < 40; i++) {
            steps.add(new ConsumerSteps.Settle(0, 0, i % 5 == 4 ? Outcome.ACCEPT : Outcome.FAIL));
            steps.add(new TimeSteps.Advance(1_000, false));
            steps.add(new ConsumerSteps.Credit(0, 1));
        }
        steps.add(new FinalDrain());

        assertKeepsGuarantees(Trace.of(0, Trace.Mode.SINGLE, steps));
    }

    /** The random traces rarely leave such a bean alone with a delay. It must go on while it has a competitor, and after each delay. */
    @ParameterizedTest
    @CsvSource({"SHARED, POLLING", "SHARED, PUSHED", "GROUPED, BATCHING"})
    void aBeanWithOneSessionKeepsItsOrderThroughDelaysOnASharedQueue(EndpointSteps.Type type, Client.Kind kind) {
        List<Step> steps = new ArrayList<>(List.of(
                new EndpointSteps.Create("a", type, "t/>"),
                new EndpointSteps.Configure(
                        "a",
                        Map.of(
                                "maxRedelivery",
                                0,
                                "redeliveryDelayEnabled",
                                true,
                                "redeliveryDelayOrderEnabled",
                                true)),
                new SendSteps.Publish(
                        0,
                        false,
                        IntStream.rangeClosed(1, 20)
                                .mapToObj(SimulationTest::send)
                                .toList()),
                new ConsumerSteps.Bind(0, "a", kind, Selection.ALL, 1, 0, false)));
        for (int i = 0; i < 12; i++) {
            steps.add(new ConsumerSteps.Settle(0, 0, i % 3 == 0 ? Outcome.FAIL : Outcome.ACCEPT));
            steps.add(new ConsumerSteps.Credit(0, 1));
            if (i == 9) {
                steps.add(new ConsumerSteps.Bind(1, "a", Client.Kind.POLLING, Selection.ALL, 0, 0, false));
            }
            steps.add(new TimeSteps.Advance(2_000, false));
        }
        steps.add(new FinalDrain());

        assertKeepsGuarantees(Trace.of(0, Trace.Mode.SINGLE, steps));
    }

    @ParameterizedTest
    @EnumSource(SendThenRead.Reader.class)
    void eachReaderSeesTheSendsThatHaveReturned(SendThenRead.Reader reader) {
        assertKeepsGuarantees(
                Trace.of(0, Trace.Mode.SINGLE, List.of(new SendThenRead(0, 3, reader), new FinalDrain())));
    }

    @Test
    void remoteConsumerThatADisabledVpnRefusedDoesNotHoldItsQueue() {
        List<Step> steps = List.of(
                new EndpointSteps.Create("a", EndpointSteps.Type.EXCLUSIVE, "t/>"),
                AuditedClientSteps.Work.publishing(List.of(send(1))),
                new Reconfigure(new Target.OfVpn(), Map.of("enabled", false)),
                new AuditedClientSteps.Consume(
                        new ConsumerSteps.Bind(0, "a", Client.Kind.REMOTE, Selection.ALL, 1, 0, false)),
                new AuditedClientSteps.Consume(
                        new ConsumerSteps.Bind(1, "a", Client.Kind.PUSHED, Selection.ALL, 1, 0, false)));

        assertKeepsGuarantees(Trace.of(0, Trace.Mode.AUDITED_SINGLE, steps));
    }

    /** The random traces rarely reject a message while its dead message queue is disabled. */
    @Test
    void messageThatABeanRejectsIsHeldUntilItCanBeDeadLettered() {
        List<Step> steps = List.of(
                new EndpointSteps.Create("a", EndpointSteps.Type.EXCLUSIVE, "t/>"),
                new EndpointSteps.Configure(Ledger.DEAD, Map.of("ingressEnabled", false)),
                new SendSteps.Publish(0, false, List.of(send(1))),
                new ConsumerSteps.Bind(0, "a", Client.Kind.BATCHING, Selection.ALL, 5, 0, false),
                new ConsumerSteps.Settle(0, 0, Outcome.REJECT),
                new SendSteps.Publish(0, false, List.of(send(2))),
                new EndpointSteps.Configure(Ledger.DEAD, Map.of("ingressEnabled", true)),
                new FinalDrain());

        assertKeepsGuarantees(Trace.of(0, Trace.Mode.SINGLE, steps));
    }

    @Test
    void deadLetterThatABeanRejectsStaysOnTheLastDeadMessageQueue() {
        List<Step> steps = List.of(
                new EndpointSteps.Create("a", EndpointSteps.Type.EXCLUSIVE, "t/>"),
                new EndpointSteps.Configure("a", Map.of("deadMsgQueue", Ledger.PARK)),
                new SendSteps.Publish(0, false, List.of(send(1))),
                new EndpointSteps.MessageAction("a", Selection.ALL, true),
                new ConsumerSteps.Bind(0, Ledger.PARK, Client.Kind.BATCHING, Selection.ALL, 5, 0, false),
                new ConsumerSteps.Settle(0, 0, Outcome.REJECT),
                new TimeSteps.Advance(5_000, true),
                new FinalDrain());

        assertKeepsGuarantees(Trace.of(0, Trace.Mode.SINGLE, steps));
    }

    /** Trimming the first message would be enough for the quota, but the rest of its commit goes with it. */
    @Test
    void fullLogOvertakesAReplayByAWholeCommit() {
        List<Step> steps = List.of(
                new EndpointSteps.Create("a", EndpointSteps.Type.EXCLUSIVE, "t/>"),
                new SendSteps.Publish(0, false, List.of(Send.plain(1, 700_000), send(2), send(3), send(4), send(5))),
                new ReplaySteps.StartReplay("a", 0, 100, 1, Selection.ALL, ReplayBacklog.DISCARD),
                new ConsumerSteps.Bind(0, "a", Client.Kind.PUSHED, Selection.ALL, 5, 0, false),
                new TimeSteps.Advance(1_000, false),
                new TimeSteps.Advance(1_000, false),
                new SendSteps.Publish(0, false, List.of(Send.plain(6, 700_000), Send.plain(7, 700_000))),
                new FinalDrain());

        assertKeepsGuarantees(Trace.of(0, Trace.Mode.SINGLE, steps));
    }

    /** The backlog follows the replay, so its delayed message has no place before the copies. */
    @Test
    void replayMayPrecedeADelayedMessageOfTheBacklog() {
        List<Step> steps = List.of(
                new EndpointSteps.Create("a", EndpointSteps.Type.EXCLUSIVE, "t/>"),
                new EndpointSteps.Configure("a", Map.of("redeliveryDelayEnabled", true)),
                new ConsumedSteps.CreatePoint("daily"),
                new SendSteps.Publish(0, false, List.of(send(1), send(2))),
                new ConsumerSteps.Bind(0, "a", Client.Kind.PUSHED, Selection.ALL, 5, 0, false),
                new ConsumerSteps.Settle(0, 0, Outcome.FAIL),
                new ConsumerSteps.Settle(0, 0, Outcome.ACCEPT),
                new EndpointSteps.Configure("a", Map.of("redeliveryDelayOrderEnabled", true)),
                new ConsumedSteps.ReplaySincePoint("a", "daily", Selection.ALL),
                new FinalDrain());

        assertKeepsGuarantees(Trace.of(0, Trace.Mode.SINGLE, steps));
    }

    /** The first transaction is on the owner, and the second is leased over a link. */
    @Test
    void handoverHoldsOnlyTheMessagesOfALockedSlot() {
        List<Step> steps = List.of(
                new EndpointSteps.Create("a", EndpointSteps.Type.SHARED, "t/>"),
                new ConsumerSteps.Bind(0, "a", Client.Kind.PUSHED, Selection.ALL, 2, 0, false),
                new SendSteps.Publish(0, false, List.of(send(1), send(2), send(3))),
                new SlotHandover(0, 1, List.of(send(4)), 1, true),
                new SlotHandover(0, 1, List.of(send(5)), 1, false),
                new FinalDrain());

        assertKeepsGuarantees(Trace.of(0, Trace.Mode.CLUSTER, steps));
    }

    /**
     * Message 3 waits behind the doubted message 1, until the first link gives up its credit. The owner then takes it while the
     * connection ends. A strike for that would double the last pause. {@code UnforwardedDeliveryTest} forces this race.
     */
    @Test
    void messageTakenWhileItsConnectionEndsDoesNotLengthenThePause() {
        Map<String, ?> limited = Map.of("maxRedelivery", 20, "countLostDeliveries", false);
        List<Step> steps = List.of(
                new EndpointSteps.Create("a", EndpointSteps.Type.SHARED, "t/0"),
                new EndpointSteps.Create("b", EndpointSteps.Type.SHARED, "t/1"),
                new EndpointSteps.Configure("a", limited),
                new EndpointSteps.Configure("b", limited),
                publish(1, "t/0"),
                bindOverLink(2, "a", 1),
                bindOverLink(0, "a", 3),
                publish(2, "t/0"),
                new RemoteSteps.AddLink(1, "b", 3),
                new ConsumerSteps.Stop(2, ConsumerSteps.StopMode.LOSE),
                publish(3, "t/1"),
                new Step.Series(List.of(
                        new ConsumerSteps.Credit(0, 0), new ConsumerSteps.Stop(0, ConsumerSteps.StopMode.LOSE))),
                bindOverLink(0, "b", 3),
                new RemoteSteps.Reconnect(false),
                publish(4, "t/1"),
                new TimeSteps.Advance(1_000, false),
                new FinalDrain());

        assertKeepsGuarantees(Trace.of(0, Trace.Mode.CLUSTER, steps));
    }

    /** A bean has been paused on one node for minutes, and the owner's restart interrupts its deliveries on another. */
    @Test
    void restartKeepsTheOldestPauseOfABean() {
        List<Step> steps = List.of(
                new OutageSteps.Deploy("plain", 3, 15, "", false),
                new OutageSteps.Finish(1, 11, false),
                new OutageSteps.Finish(1, 14, false),
                new OutageSteps.Publish("b2"),
                new OutageSteps.Publish("a3"),
                new OutageSteps.Publish("c4"),
                new OutageSteps.Finish(1, 7, false),
                new OutageSteps.Finish(0, 3, false),
                new TimeSteps.Advance(59999, false),
                new OutageSteps.Publish("b5"),
                new OutageSteps.Finish(0, 13, false),
                new OutageSteps.Finish(2, 6, false),
                new OutageSteps.Publish("c8"),
                new OutageSteps.Start(2),
                new TimeSteps.Advance(59999, false),
                new TimeSteps.Advance(60000, true),
                new OutageSteps.Restart(Deployment.Fault.RESTART),
                new OutageSteps.Publish("c9"),
                new OutageSteps.Service(false),
                new TimeSteps.Advance(59999, false),
                new OutageSteps.Service(true),
                new OutageSteps.Start(2),
                new OutageSteps.Finish(1, 14, false),
                new OutageSteps.Publish("c13"),
                new OutageSteps.Publish("c14"),
                new OutageSteps.Finish(2, 11, false),
                new OutageSteps.Finish(1, 6, false),
                new TimeSteps.Advance(59999, true),
                new OutageSteps.Start(2),
                new OutageSteps.Finish(1, 12, false),
                new OutageSteps.Finish(0, 5, false),
                new OutageSteps.Publish("b15"),
                new OutageSteps.Finish(2, 11, false),
                new TimeSteps.Advance(59999, false),
                new OutageSteps.Finish(0, 1, false),
                new OutageSteps.Publish("a16"),
                new OutageSteps.Finish(1, 8, false),
                new OutageSteps.Restart(Deployment.Fault.RESTART));

        assertKeepsGuarantees(Trace.of(804780732, Trace.Mode.OUTAGE_CLUSTER, steps));
    }

    private static void assertKeepsGuarantees(Trace trace) {
        assertThat(Simulation.run(trace).map(Failure::violation)).isEmpty();
    }

    private static Step bindOverLink(int slot, String queue, int credit) {
        return new ConsumerSteps.Bind(slot, queue, Client.Kind.REMOTE, Selection.ALL, credit, 1, false);
    }

    private static Step publish(int number, String topic) {
        return new SendSteps.Publish(0, false, List.of(send(number, topic)));
    }

    private static Send send(int number) {
        return send(number, "t/0");
    }

    private static Send send(int number, String topic) {
        return new Send(
                number, topic, 0, Message.DEFAULT_PRIORITY, 0, 0, 8, false, DeliveryMode.PERSISTENT, Send.KeyUse.NONE);
    }

    private void run(int runs, Trace.Mode mode) {
        long first = Seeds.seed();
        for (long seed = first; seed < first + runs; seed++) {
            search.run(Trace.of(seed, mode));
        }
        search.assertClean();
    }

    @Test
    @Tag("campaign")
    void guaranteesHoldForTheWholeCampaign() {
        long seconds = Long.getLong("campaign.simulation", 600);
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        for (long seed = Seeds.seed(); System.nanoTime() - endNanos < 0; seed++) {
            boolean clustered = seed % CLUSTER_EVERY == 0;
            search.run(Trace.of(seed, clustered ? Trace.Mode.CLUSTER : Trace.Mode.SINGLE));
            search.run(Trace.of(seed, clustered ? Trace.Mode.AUDITED_CLUSTER : Trace.Mode.AUDITED_SINGLE));
            search.run(Trace.of(seed, clustered ? Trace.Mode.OUTAGE_CLUSTER : Trace.Mode.OUTAGE_SINGLE));
            search.run(Trace.of(seed, clustered ? Trace.Mode.NEIGHBOUR_CLUSTER : Trace.Mode.NEIGHBOUR_SINGLE));
        }
        search.assertClean();
        CampaignPage.report(
                "Simulation",
                format("%,d traces in %,d s, one in %d on three nodes", search.runs(), seconds, CLUSTER_EVERY),
                "No rule was broken.");
    }

    /** Runs the traces that a failure printed, or else a sample. */
    @Test
    void repeatsTrace() {
        Stream.of(System.getProperty(Trace.PROPERTY, "single:4:0,15,40").split(" "))
                .map(Trace::parse)
                .forEach(search::run);
        search.assertClean();
    }
}
