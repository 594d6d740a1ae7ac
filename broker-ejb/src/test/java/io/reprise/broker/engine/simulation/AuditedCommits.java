package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.FakeTransactionLog;
import io.reprise.broker.model.replay.DeliveryPause;
import io.reprise.broker.model.spi.management.ServerCommits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The commits that an application's database leaves unfinished in an audited trace. A restarted server cannot be asked for them until one of
 * these steps uses it again, so in between it counts as absent.
 */
final class AuditedCommits {
    private final Map<Integer, FakeTransactionLog> logs = new TreeMap<>();

    static List<Step> draw(RandomChoices choices, boolean clustered) {
        int node = clustered ? choices.node() : 0;
        Step leave =
                new LeaveUnfinished(node, "<" + choices.nextNumber() + ">", choices.pick("", "a", choices.endpoint()));
        if (choices.percent(5)) {
            return List.of(leave, new AuditedClientSteps.Fault(Deployment.Fault.CRASH, node), new TryBackup("a"));
        }
        return List.of(choices.pick(leave, new FinishAll(node), new TryBackup("a"), new TryBackup(choices.endpoint())));
    }

    /** @param source empty for a transaction that only sent */
    record LeaveUnfinished(int node, String id, String source) implements Step {
        @Override
        public void apply(World world) {
            logOf(world, node).leaveUnfinished(id, source);
        }
    }

    record FinishAll(int node) implements Step {
        @Override
        public void apply(World world) {
            logOf(world, node).commits.clear();
        }
    }

    record TryBackup(String name) implements Step {
        @Override
        public void apply(World world) {
            world.audit.endpoint(name).ifPresent(endpoint -> {
                DeliveryPause pause =
                        ConsumedSteps.points(world).pause(AuditedPauses.namesOf(endpoint), Duration.ofSeconds(1));
                ConsumedSteps.points(world).resume(pause.id());
                world.audit
                        .unfinished
                        .logs
                        .values()
                        .forEach(log -> log.commits.forEach(commit -> check(world, pause, commit)));
            });
        }

        private void check(World world, DeliveryPause pause, ServerCommits.Unfinished commit) {
            if (List.of("", name).contains(commit.endpointName())) {
                Violation.check(
                        !pause.drained() && !pause.waitingFor().isEmpty(),
                        "backup lacks a commit",
                        "%s ignores %s",
                        pause,
                        commit);
            } else if (world.audit.endpoint(commit.endpointName()).isPresent()) {
                Violation.check(
                        !pause.waitingFor().contains(commit.id()), "backup waits for another endpoint", "%s", pause);
            }
        }
    }

    private static FakeTransactionLog logOf(World world, int node) {
        return world.audit
                .unfinished
                .logs
                .computeIfAbsent(node, number -> new FakeTransactionLog("node" + number))
                .attachTo(world.deployment.broker(node));
    }
}
