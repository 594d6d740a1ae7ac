package io.reprise.broker.engine.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** Draws the steps of a trace. They depend only on the seed, never on what the broker does. */
final class StepCatalog {
    private static final int STEPS = 100;
    private static final String ALWAYS = "";
    private static final String IN_CLUSTER = "cluster";

    /** A kind of step, which occurs only in the traces that use its feature. */
    private record Kind(String feature, int weight, Function<RandomChoices, Step> draw) {}

    private static final List<Kind> KINDS = List.of(
            new Kind(ALWAYS, 16, SendSteps.Publish::draw),
            new Kind("non-persistent", 3, SendSteps.PublishNonPersistent::draw),
            new Kind("duplicates", 2, SendSteps.Resend::draw),
            new Kind("duplicates", 3, KeySteps.UseDuplicateId::draw),
            new Kind("schedule keys", 2, KeySteps.Cancel::draw),
            new Kind("publisher ids", 3, PublisherSteps.UseSequence::draw),
            new Kind("publisher ids", 1, PublisherSteps.ExceedLimit::draw),
            new Kind("faults", 1, SendSteps.RefusedCommit::draw),
            new Kind("faults", 1, InterruptedCommit::draw),
            new Kind("xa", 4, SendSteps.Prepare::draw),
            new Kind("xa", 4, SendSteps.Decide::draw),
            new Kind("slots", 5, SlotCommit::draw),
            new Kind(ALWAYS, 6, SendSteps.Commit::draw),
            new Kind(ALWAYS, 7, ConsumerSteps.Bind::draw),
            new Kind("sessions", 2, ConsumerSteps.AddSession::draw),
            new Kind("sessions", 2, ConsumerSteps.Replace::draw),
            new Kind("links", 2, RemoteSteps.AddLink::draw),
            new Kind("links", 2, RemoteSteps.Reconnect::draw),
            new Kind("links", 1, RemoteSteps.Drain::draw),
            new Kind("crash loops", 1, RemoteSteps::drawCrashLoop),
            new Kind("failure pauses", 1, FailRepeatedly::draw),
            new Kind(ALWAYS, 12, ConsumerSteps.Credit::draw),
            new Kind(ALWAYS, 18, ConsumerSteps.Settle::draw),
            new Kind(ALWAYS, 4, ConsumerSteps.Stop::draw),
            new Kind("browsing", 2, ConsumerSteps.BrowseAll::draw),
            new Kind("reconfiguration", 5, EndpointSteps.Configure::draw),
            new Kind("reconfiguration", 3, Reconfigure::drawPredicted),
            new Kind("diverts", 3, DivertLedger::drawChange),
            new Kind("pauses", 3, EndpointSteps.Configure::drawSwitch),
            new Kind("subscriptions", 2, EndpointSteps.ToggleSubscription::draw),
            new Kind("subscriptions", 2, DeployBean::draw),
            new Kind("deletion", 1, EndpointSteps.Recreate::draw),
            new Kind("message actions", 3, EndpointSteps.MessageAction::draw),
            new Kind("message actions", 3, ActOnMessage::draw),
            new Kind("dead message queues", 3, EndpointSteps.Retry::draw),
            new Kind("replay", 4, ReplaySteps.StartReplay::draw),
            new Kind("replay", 1, ReplaySteps.DiscardAsPreviewed::draw),
            new Kind("replay", 1, ReplaySteps.CancelReplay::draw),
            new Kind("replay", 1, ReplaySteps.RefusedReplay::draw),
            new Kind("replay", 2, ConsumedSteps.CreatePoint::draw),
            new Kind("replay", 3, ConsumedSteps.ReplaySincePoint::draw),
            new Kind("replay", 2, ConsumedSteps.ReplayPeriod::draw),
            new Kind("trimming", 1, ReplaySteps.Trim::draw),
            new Kind("trimming", 2, ReplayFromTime::draw),
            new Kind("trimming", 1, ReplaySteps.ReplayFullLog::draw),
            new Kind("trimming", 1, ReplaySteps.LimitAge::draw),
            new Kind("trimming", 1, ReplaySteps.SetLogging::draw),
            new Kind("access rules", 3, AccessSteps::draw),
            new Kind("live", 3, LiveSteps.Subscribe::draw),
            new Kind("live", 2, LiveSteps.PauseReading::draw),
            new Kind("live", 1, LiveSteps.Recover::draw),
            new Kind("direct", 5, LiveSteps.Burst::draw),
            new Kind("direct", 1, LiveSteps.Outrun::draw),
            new Kind("direct", 1, LiveSteps.Overflow::draw),
            new Kind("direct", 1, LiveSteps.Subscribe::draw),
            new Kind("direct snapshots", 1, LiveSteps::drawSnapshotBeforeFault),
            new Kind("promotion", 2, Promote::draw),
            new Kind("temporaries", 2, TemporarySteps.Create::draw),
            new Kind("temporaries", 3, TemporarySteps.Use::draw),
            new Kind(IN_CLUSTER, 5, LockSteps::draw),
            new Kind("direct snapshots", 1, ExceedSnapshotQuota::draw),
            new Kind("history", 1, LiveSteps.LimitHistory::draw),
            new Kind(ALWAYS, 8, TimeSteps.Advance::draw),
            new Kind("large bodies", 1, choices -> new TimeSteps.Idle()),
            new Kind("faults", 3, Inject::draw));

    private StepCatalog() {}

    static List<Step> draw(long seed, boolean clustered) {
        RandomChoices choices = new RandomChoices(clustered ? ~seed : seed);
        List<Step> steps = new ArrayList<>(EndpointSteps.setUp(choices));
        steps.addAll(DivertLedger.setUp(new RandomChoices(seed * 0x9E3779B97F4A7C15L), choices.endpoints()));
        steps.addAll(MessageHistories.setUp(new RandomChoices(seed * 0xC2B2AE3D27D4EB4FL)));
        steps.add(new ConsumedSteps.CreatePoint(RecoverAll.POINT));
        List<Kind> weighted = new ArrayList<>();
        for (Kind kind : KINDS) {
            boolean required = kind.feature().equals(ALWAYS)
                    || (clustered && kind.feature().equals("faults"));
            if (kind.feature().equals(IN_CLUSTER) ? clustered : required || choices.uses(kind.feature())) {
                weighted.addAll(Collections.nCopies(kind.weight() * choices.pick(1, 2, 2, 3), kind));
            }
        }
        if (choices.uses("backlog")) {
            steps.add(new SendSteps.Publish(0, false, choices.sends(8)));
        }
        for (int slot = 0; slot < choices.slots(); slot++) {
            steps.add(ConsumerSteps.Bind.draw(choices, slot));
        }
        int end = steps.size() + STEPS;
        while (steps.size() < end) {
            Step step = weighted.get(choices.below(weighted.size())).draw().apply(choices);
            steps.addAll(step instanceof Step.Series series ? series.steps() : List.of(step));
        }
        PageOutIndex.insert(steps, STEPS, new RandomChoices(seed * 0xD6E8FEB86659FD93L));
        LiveSteps.DeleteSnapshot.insert(steps, STEPS, new RandomChoices(seed * 0xA0761D6478BD642FL));
        SendThenRead.insert(steps, STEPS, new RandomChoices(seed * 0xE7037ED1A0B428DBL));
        UnencodableSteps.insert(steps, STEPS, new RandomChoices(seed * 0x8EBC6AF09C88C6E3L));
        if (choices.uses("direct snapshots")) {
            steps.addAll(LiveSteps.returnsAfterDirectSnapshots(choices));
        }
        if (clustered) {
            // Once per trace, because it takes a second of real time.
            steps.addAll(SlotHandover.draw(choices));
        }
        steps.add(new FinalDrain());
        steps.add(new RecoverAll(seed));
        steps.addAll(StorageSteps.drawEnding(choices, clustered));
        return steps;
    }
}
