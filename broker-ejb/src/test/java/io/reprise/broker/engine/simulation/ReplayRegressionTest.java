package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.simulation.Send.KeyUse.LAST_VALUE;
import static io.reprise.broker.engine.simulation.Send.KeyUse.NONE;
import static io.reprise.broker.engine.simulation.Send.KeyUse.SCHEDULE;
import static io.reprise.broker.model.message.DeliveryMode.PERSISTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.replay.ReplayBacklog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Shrunk traces that showed faults in replays. The steps are written out, because a seed draws other ones whenever a setting is added. */
class ReplayRegressionTest {
    @Test
    void heldValueDoesNotReplaceANewerReplayedOne() {
        assertClean(
                4803,
                Trace.Mode.AUDITED_SINGLE,
                new EndpointSteps.Create("b", EndpointSteps.Type.EXCLUSIVE, "t/>"),
                new EndpointSteps.Configure("b", Map.of("selector", "k <> 1")),
                new Reconfigure(new Target.OfEndpoint("b"), Map.of("maxMsgSpoolUsage", 0)),
                new AuditedClientSteps.Work(
                        -1, 0, List.of(new Send(1, "t/0", 2, 4, 2000, 0, 8, false, PERSISTENT, LAST_VALUE))),
                new AuditedClientSteps.Work(
                        -1, 0, List.of(new Send(3, "t/0", 2, 4, 0, 0, 8, false, PERSISTENT, LAST_VALUE))),
                new TransferSteps.Hold("b"),
                new AuditedClientSteps.Work(
                        2,
                        2,
                        List.of(
                                new Send(10, "t/0", 2, 4, 0, 0, 8, false, PERSISTENT, NONE),
                                new Send(11, "t/0", 2, 4, 10000, 500, 100000, false, PERSISTENT, LAST_VALUE))),
                new Reconfigure(new Target.OfEndpoint("b"), Map.of("ingressEnabled", false)),
                new Step.Series(List.of(
                        new AuditedClientSteps.Work(
                                0, 9, List.of(new Send(20, "t/0", 0, 4, 0, 3000, 100000, false, PERSISTENT, SCHEDULE))),
                        new Reconfigure(
                                new Target.OfObject(new ObjectName(ObjectKind.DIVERT, "", "d0")),
                                Map.of("sourceTopic", "t/1")))),
                new AuditedClientSteps.Work(
                        -1,
                        0,
                        List.of(
                                new Send(21, "t/0", 1, 4, 0, 500, 8, false, PERSISTENT, SCHEDULE),
                                new Send(22, "t/0", 2, 4, 0, 500, 100000, false, PERSISTENT, SCHEDULE),
                                new Send(23, "t/1", 0, 4, 0, 0, 8, false, PERSISTENT, NONE))),
                new Step.Series(List.of(
                        new AuditedOperatorSteps.StartReplay("b", 2, Selection.ALL, ReplayBacklog.DISCARD),
                        new Reconfigure(new Target.OfEndpoint("dead"), Map.of("expiryMsgQueue", "park")))),
                new AuditedDrain());
    }

    @Test
    void copyDoesNotReplaceANewerValueThatAReplayHasYetToAdd() {
        assertClean(
                91879,
                Trace.Mode.AUDITED_SINGLE,
                new EndpointSteps.Create("a", EndpointSteps.Type.LAST_VALUES, "t/>"),
                new EndpointSteps.Create("b", EndpointSteps.Type.SHARED, "t/0"),
                new EndpointSteps.Configure("b", Map.of("maxTtl", 2)),
                new EndpointSteps.Configure("a", Map.of("defaultTtl", 1500, "expiryMsgQueue", "park")),
                new Reconfigure(new Target.OfEndpoint("a"), Map.of("maxMsgSpoolUsage", 0)),
                new AuditedClientSteps.Work(
                        -1, 0, List.of(new Send(7, "t/0", 0, 4, 0, 0, 8, false, PERSISTENT, LAST_VALUE))),
                new Step.Series(List.of(
                        new Reconfigure(new Target.OfEndpoint("b"), Map.of("defaultTtl", 1500)),
                        new AuditedClientSteps.Work(
                                -1,
                                0,
                                List.of(
                                        new Send(8, "#P2P/QUE/a", 1, 4, 0, 0, 8, false, PERSISTENT, NONE),
                                        new Send(9, "t/0", 0, 4, 0, 0, 8, false, PERSISTENT, LAST_VALUE))),
                        new Reconfigure(new Target.OfVpn(), Map.of("enabled", false, "expireWhileDisabled", false)),
                        new ExpireWhileDisabled(),
                        new Reconfigure(new Target.OfVpn(), Map.of("enabled", true)),
                        new ExpireWhileDisabled())),
                new AuditedOperatorSteps.Act("dead", 0, AuditedOperatorSteps.Action.DELETE, "b"),
                new AuditedOperatorSteps.StartReplay("a", 2, Selection.ALL, ReplayBacklog.DISCARD),
                new AuditedOperatorSteps.Act("dead", 0, AuditedOperatorSteps.Action.COPY, "a"),
                new TimeSteps.Advance(1000, true));
    }

    @Test
    void consumedMessageThatASessionPassedOverDoesNotOvertakeReturningOnes() {
        assertClean(
                347554802,
                Trace.Mode.SINGLE,
                new EndpointSteps.Create("a", EndpointSteps.Type.PARTITIONED, "t/>"),
                new SendSteps.Publish(
                        0,
                        false,
                        List.of(
                                new Send(1, "t/0", 1, 4, 10000, 0, 8, true, PERSISTENT, LAST_VALUE),
                                new Send(2, "t/0", 1, 4, 2000, 0, 8, true, PERSISTENT, NONE),
                                new Send(3, "t/1", 1, 1, 500, 3000, 8, true, PERSISTENT, NONE),
                                new Send(4, "t/0", 2, 4, 10000, 0, 8, false, PERSISTENT, LAST_VALUE),
                                new Send(5, "t/0", 2, 4, 10000, 0, 8, false, PERSISTENT, LAST_VALUE),
                                new Send(6, "t/0", 1, 4, 0, 0, 8, false, PERSISTENT, NONE),
                                new Send(7, "t/1", 0, 1, 0, 0, 8, false, PERSISTENT, NONE),
                                new Send(8, "t/0", 0, 4, 0, 0, 8, false, PERSISTENT, LAST_VALUE))),
                new ConsumerSteps.Bind(1, "a", Client.Kind.REMOTE, Selection.ALL, 3, 0, true),
                new ConsumerSteps.Bind(2, "a", Client.Kind.REMOTE, Selection.ALL, 20, 2, false),
                new ActOnMessage("a", 4, new MessageAction.Delete(), Optional.empty()),
                new ReplaySteps.StartReplay("a", 0, 100, 0, Selection.ALL, ReplayBacklog.KEEP),
                new SendSteps.Commit(
                        2, 9, List.of(new Send(15, "t/0", 0, 4, 10000, 0, 8, true, PERSISTENT, LAST_VALUE))),
                new ConsumedSteps.ReplayPeriod("a", 0, 60, Selection.ALL),
                new ConsumerSteps.Bind(1, "a", Client.Kind.BATCHING, Selection.ALL, 1, 2, true),
                new FinalDrain());
    }

    @Test
    void deletedMessageDoesNotMakeUpForATrimmedOneInADiscard() {
        assertClean(
                0,
                Trace.Mode.SINGLE,
                new EndpointSteps.Create("a", EndpointSteps.Type.EXCLUSIVE, "t/>"),
                new SendSteps.Publish(0, false, List.of(Send.plain(1))),
                new SendSteps.Publish(0, false, List.of(new Send(2, "t/0", 1, 4, 0, 0, 8, false, PERSISTENT, NONE))),
                new ReplaySteps.DiscardAsPreviewed("a", 0, Selection.PROPERTY, 3),
                new FinalDrain());
    }

    @Test
    void deliveryJustBeforeAReplayFailsMayPrecedeTheRestoredBacklog() {
        assertClean(
                697481369,
                Trace.Mode.SINGLE,
                new EndpointSteps.Create("b", EndpointSteps.Type.DEFAULT, "t/>"),
                new EndpointSteps.Create("c", EndpointSteps.Type.TOPIC_ENDPOINT, "t/0"),
                new ConsumerSteps.Bind(0, "b", Client.Kind.REMOTE, Selection.ALL, 1, 0, false),
                new ReplaySteps.ReplayFullLog(
                        "c", IntStream.rangeClosed(8, 40).boxed().toList()),
                new SendSteps.Publish(0, false, List.of(Send.plain(42, 100_000))),
                new ReplaySteps.DiscardAsPreviewed("b", 1, Selection.ALL, 44),
                new SendSteps.Publish(0, false, List.of(Send.plain(45, 100_000), Send.plain(46, 200_000))),
                new ConsumerSteps.Credit(0, 5),
                new FinalDrain());
    }

    @Test
    void retriedMessageMayExpireAsSoonAsAReplayReachesIt() {
        assertClean(
                697481457,
                Trace.Mode.SINGLE,
                new EndpointSteps.Create("a", EndpointSteps.Type.SHARED, "t/>"),
                new EndpointSteps.Configure("a", Map.of("defaultTtl", 1500, "expiryMsgQueue", Ledger.PARK)),
                new SendSteps.Publish(0, false, plainSends(1, 8)),
                new TimeSteps.Advance(2000, true),
                new ReplaySteps.StartReplay("a", 60, 100, 1, Selection.ALL, ReplayBacklog.DISCARD),
                new EndpointSteps.Retry(Ledger.PARK, 4),
                new SendSteps.Publish(0, false, plainSends(9, 18)),
                new ReplaySteps.StartReplay("a", 30, 70, 2, Selection.ALL, ReplayBacklog.IN_ORDER),
                new FinalDrain());
    }

    private static List<Send> plainSends(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(Send::plain).toList();
    }

    private static void assertClean(long seed, Trace.Mode mode, Step... steps) {
        assertThat(Simulation.run(Trace.of(seed, mode, List.of(steps))).map(Failure::violation))
                .isEmpty();
    }
}
