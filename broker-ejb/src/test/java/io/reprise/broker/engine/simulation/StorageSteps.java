package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.store.InMemoryVpnStore.Call;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Faults of the database that the broker can only report. They come last in a trace, when no message is owed. */
final class StorageSteps {
    private static final int GARBAGE_BYTES = 2_000_000;

    private StorageSteps() {}

    static List<Step> drawEnding(RandomChoices choices, boolean clustered) {
        List<Step> steps = new ArrayList<>();
        if (choices.percent(15)) {
            steps.addAll(Collections.nCopies(2, new TimeSteps.Idle()));
            steps.add(new BlockReclaiming());
            steps.addAll(Collections.nCopies(3, new TimeSteps.Idle()));
            steps.add(new AllowReclaiming());
        }
        steps.add(new TimeSteps.Idle());
        if (clustered && choices.percent(30)) {
            steps.add(new LoseCommit());
        }
        return steps;
    }

    /** Leaves more than the disk bound allows in rows that cannot be deleted. */
    record BlockReclaiming() implements Step {
        @Override
        public void apply(World world) {
            if (DiskUsage.measure(world).neededBytes() > GARBAGE_BYTES / 10) {
                return;
            }
            // The alarm must see that an earlier excess has ended, or it takes the garbage for recent traffic.
            for (int round = 0; round < Simulation.MAINTENANCE_ROUNDS; round++) {
                world.threads.runBackgroundTasks();
            }
            world.deployment.store().failAlways(Call.DELETE_UPLOADS, true);
            TestClient client = world.connect(0, false);
            try (TemporaryEndpoint queue = client.createTemporary(new TemporaryRequest.Queue())) {
                client.vpn()
                        .commit(WorkUnit.publishing(Message.to(TopicName.of(TopicName.QUEUE_PREFIX + queue.name()))
                                .bytes(new byte[GARBAGE_BYTES])
                                .build()))
                        .orThrow();
            }
            world.ledger.reclaimBlockedMillis = world.ledger.nowMillis();
        }
    }

    record AllowReclaiming() implements Step {
        @Override
        public void apply(World world) {
            world.deployment.store().failAlways(Call.DELETE_UPLOADS, false);
            world.ledger.reclaimBlockedMillis = 0;
        }
    }

    /** The database loses a commit that another node has seen, and the owner crashes. */
    record LoseCommit() implements Step {
        @Override
        public void apply(World world) {
            // Ends all temporary endpoints and flows. The crashing owner would otherwise store their end after the lost
            // entry.
            new Inject(Deployment.Fault.RESTART, world.deployment.ownerNode()).apply(world);
            world.threads.runBackgroundTasks();
            int owner = world.deployment.ownerNode();
            int witness = (owner + 1) % ThreeNodes.SIZE;
            world.connect(witness, false)
                    .vpn()
                    .commit(WorkUnit.publishing(Send.unrouted().build()))
                    .orThrow();
            world.deployment.store().loseLastEntry();
            world.ledger.lostCommit = true;
            new Inject(Deployment.Fault.CRASH, owner).apply(world);
            InMemoryCluster.soon().pollInSameThread().until(() -> {
                world.threads.runBackgroundTasks();
                return ExpectedAlarms.isActive(world, witness, AlarmCode.COMMITS_LOST, "");
            });
        }
    }
}
