package io.reprise.broker.it.crash;

import static io.reprise.broker.model.documentation.CampaignPage.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.model.documentation.CampaignPage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the publishers and beans of {@link CrashIT} on two nodes and three Galera members, through a series of faults.
 * docs/design/campaigns.md has the results.
 *
 * <ul>
 *   <li>With XA, the beans write their rows to a separate MariaDB that has no faults. With shared transactions, they write to Galera
 *       through a non-XA datasource, which has a {@code socketTimeout} of 5 s and the settings of docs/galera.md.
 *   <li>A queue without consumers holds a large backlog, which each new owner must recover. Another bean slowly consumes a replay.
 *   <li>A bean without a database relays a third of the messages in one-phase commits. No send that was reported as rolled back may arrive.
 *   <li>Before each fault, a bean's transaction is suspended: all branches are prepared, and the decision to commit is about to be logged
 *       or just logged.
 *   <li>A fault is repaired only after the rest of the cluster serves again. A member returns only once both others would accept it. If
 *       only one does, all three can lose their quorum for some seconds.
 * </ul>
 *
 * <p>At the end, each confirmed, forwarded and replayed message must have exactly one row, and the backlog its depth. The broker, the
 * application's database and both transaction logs must have nothing in doubt. Delivery counts are not checked.
 */
@Tag("campaign")
class ClusterCampaignIT {
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    private final long seed = Campaign.seed();
    private final Random random = new Random(seed);
    private final ClusterPauses pauses = new ClusterPauses();
    private int duringReplay;

    @Test
    void losesAndRepeatsNothingAndResumesWithinTenSeconds() throws Exception {
        report("Cluster faults, XA datasource", runFaults(false));
        CampaignPage.report(pauses.table());
    }

    @Test
    void losesAndRepeatsNothingWithTheBeansTableOnGalera() throws Exception {
        report("Cluster faults, shared transactions", runFaults(true));
    }

    private Ledger runFaults(boolean shared) throws Exception {
        List<ClusterFault> faults = faults();
        try (ClusterStack stack = new ClusterStack(shared ? "cluster-campaign-shared" : "cluster-campaign", shared)) {
            stack.start(Campaign.backlog(), 200 + 35 * faults.size());
            try (ClusterLoad load = new ClusterLoad(stack, random)) {
                load.awaitService(stack.nodes());
                stack.startReplay();
                for (ClusterFault fault : faults) {
                    run(fault, stack, load);
                }
                Ledger ledger = stack.audit(load.finish());
                assertThat(duringReplay).as("faults during the replay").isPositive();
                assertThat(pauses.longest()).as("the longest pause").isLessThanOrEqualTo(MAX_PAUSE);
                return ledger;
            }
        }
    }

    private List<ClusterFault> faults() {
        String wanted = System.getProperty("campaign.clusterFaults", "50");
        return wanted.matches("\\d+")
                ? ClusterFault.schedule(Integer.parseInt(wanted), random)
                : Stream.of(wanted.split(",", -1)).map(ClusterFault::parse).toList();
    }

    private void run(ClusterFault fault, ClusterStack stack, ClusterLoad load) throws IOException {
        ClusterNode owner = stack.owner();
        ClusterNode holder = holder(fault, owner, stack.other(owner));
        CrashPoint.CommitPhase moment =
                random.nextBoolean() ? CrashPoint.CommitPhase.LAST_PREPARE : CrashPoint.CommitPhase.FIRST_COMMIT;
        stack.holdTransaction(holder, moment);
        duringReplay += stack.isReplaying() ? 1 : 0;
        Campaign.log("fault %d of seed %d: %s; %s owns, %s is at %s"
                .formatted(pauses.count() + 1, seed, fault, owner.name(), holder.name(), moment));

        Duration pause = fault.run(stack, load, Duration.ofMillis(2_000 + random.nextInt(4_000)));

        pauses.add(fault, pause);
        Campaign.log(fault + " paused the service for " + pause.toMillis() + " ms");
    }

    /**
     * Chooses the node on which a transaction is suspended during the fault. It is never a node that is being
     * redeployed, because the redeployment would wait for that transaction.
     */
    private ClusterNode holder(ClusterFault fault, ClusterNode owner, ClusterNode other) {
        boolean onOwner = fault.kind() == ClusterFault.Kind.REDEPLOY
                ? fault.target() != ClusterFault.Target.OWNER
                : random.nextBoolean();
        return onOwner ? owner : other;
    }

    private void report(String name, Ledger ledger) {
        CampaignPage.report(
                name,
                format(
                        "%,d faults, %,d of them in a replay, with a backlog of %,d",
                        pauses.count(), duringReplay, Campaign.backlog()),
                ledger.summary() + " " + pauses.summary());
    }
}
