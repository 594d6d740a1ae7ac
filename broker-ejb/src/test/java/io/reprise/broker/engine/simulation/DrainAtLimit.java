package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;

import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.room.VpnUsage;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last step of a neighbour trace. From any state at a limit, with running consumers and no new sends, the backlog drains and sends succeed
 * again. An operator has to delete dead letters only if their queue is full, or if they have used up the margin beyond a limit.
 */
record DrainAtLimit(List<String> queues) implements Step {
    private static final int MAX_ROUNDS = 2_000;

    @Override
    public void apply(World world) {
        TestClient client = TestClient.of(world.deployment.owner());
        List<ConsumerFlow> flows = queues.stream()
                .map(queue -> client.bind(new BindRequest(QUEUE, queue, "drain")))
                .toList();
        try {
            List<ConsumerSession> sessions =
                    flows.stream().map(ConsumerFlow::openSession).toList();
            for (int round = 0; round < MAX_ROUNDS; round++) {
                drain(world, client, sessions);
                Rejected refusal = send(client);
                if (refusal == null) {
                    return;
                }
                Violation.check(
                        needsOperator(world, refusal)
                                && world.monitor().messages(QUEUE, Ledger.DEAD).delete("") > 0,
                        "refused after draining",
                        "%s",
                        refusal);
            }
            throw new Violation("refused after draining", "deleting dead letters does not help", null);
        } finally {
            flows.forEach(ConsumerFlow::close);
        }
    }

    private void drain(World world, TestClient client, List<ConsumerSession> sessions) {
        boolean progress = true;
        for (int round = 0; progress; round++) {
            Violation.check(round < MAX_ROUNDS, "never drained", "the consumers keep receiving");
            new TimeSteps.Advance(1_000, true).apply(world);
            world.awaitEngine();
            long commitNo = world.lastCommitNo();
            sessions.forEach(session -> consume(client, session));
            world.awaitEngine();
            progress = commitNo != world.lastCommitNo();
        }
        for (String queue : queues) {
            EndpointDispatch dispatch =
                    world.deployment.core().dispatchOf(world.deployment.core().endpoint(QUEUE, queue));
            long left = world.deployment.core().holdings(dispatch.config()).total() - dispatch.held();
            Violation.check(left == 0, "never drained", "%d messages still wait on '%s'", left, queue);
        }
    }

    private static void consume(TestClient client, ConsumerSession session) {
        for (Delivery next = receive(session, TestVpn.NOW); next != null; next = receive(session, TestVpn.NOW)) {
            client.vpn().commit(WorkUnit.acknowledging(next)).orThrow();
        }
    }

    private @Nullable Rejected send(TestClient client) {
        for (String queue : queues) {
            if (client.vpn().commit(WorkUnit.publishing(TestVpn.message(queue, "x".repeat(5_000))))
                    instanceof Rejected rejected) {
                return rejected;
            }
        }
        return null;
    }

    /** Held messages fill their own queue while the dead message queue is full. */
    private static boolean needsOperator(World world, Rejected refusal) {
        VpnUsage usage = world.deployment.core().room().usage();
        return refusal.code() == ErrorCode.QUEUE_QUOTA_EXCEEDED
                || usage.memory().isFullerThan(120)
                || usage.sizeBytes() > 945_000;
    }
}
