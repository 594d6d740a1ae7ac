package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;

/** Sets a quota for snapshots, and sends more retained messages than fit, on subjects that nothing else uses. */
record ExceedSnapshotQuota(int node) implements Step {
    private static final long QUOTA_BYTES = 1_000_000;
    private static final int MESSAGE_BYTES = 400_000;
    private static final List<String> SUBJECTS = List.of("unrouted-0", "unrouted-1", "unrouted-2");

    static ExceedSnapshotQuota draw(RandomChoices choices) {
        return new ExceedSnapshotQuota(choices.node());
    }

    @Override
    public void apply(World world) {
        flush(world);
        world.checkWithinStep.run();
        VpnSettings unlimited = world.monitor().vpn().settings();
        world.administration().changeVpn(unlimited.with(VpnAttributes.MAX_SNAPSHOT_USAGE, QUOTA_BYTES / 1_000_000), -1);
        LiveSubjects live = world.deployment.owner().vpn(Broker.DEFAULT_VPN).live();
        LiveStatistics before = live.statistics();
        VpnSpi client = world.connect(node, false).vpn();

        SUBJECTS.forEach(subject -> client.live().publish(retained(subject, DeliveryMode.DIRECT)));
        flush(world);
        CommitOutcome guaranteed = client.commit(WorkUnit.publishing(retained("unrouted-3", DeliveryMode.PERSISTENT)));

        LiveStatistics after = live.statistics();
        long kept = SUBJECTS.stream()
                .filter(subject -> live.deleteSnapshot(TopicName.of(subject)))
                .count();
        Violation.check(
                after.storedSnapshotBytes() <= Math.max(QUOTA_BYTES, before.storedSnapshotBytes())
                        && kept >= (QUOTA_BYTES - before.storedSnapshotBytes() - world.preparedBytes()) / MESSAGE_BYTES
                        && kept + after.notRetainedMsgs() - before.notRetainedMsgs() == SUBJECTS.size()
                        && guaranteed instanceof CommitOutcome.Rejected,
                "snapshot quota",
                "kept %d, and a guaranteed send was %s; %s became %s",
                kept,
                guaranteed,
                before,
                after);
        world.administration().changeVpn(unlimited, -1);
    }

    private static void flush(World world) {
        world.awaitEngine();
        new TimeSteps.Advance(0, true).apply(world);
        world.awaitEngine();
    }

    private static Message retained(String subject, DeliveryMode mode) {
        return Message.to(TopicName.of(subject))
                .retained(true)
                .deliveryMode(mode)
                .bytes(new byte[MESSAGE_BYTES - subject.length()])
                .build();
    }
}
