package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.server.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One-phase and two-phase beans on two nodes and three Galera members, through a series of faults. See docs/campaigns.md. */
@Tag("campaign")
class ClusterCampaignIT {
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    private final long seed = Campaign.seed();
    private final Random random = new Random(seed);
    private final List<Duration> pauses = new ArrayList<>();
    private int duringReplay;

    @Test
    void losesAndRepeatsNothingAndResumesWithinTenSeconds() throws Exception {
        runFaults(false);

        assertThat(Collections.max(pauses)).as("the longest pause").isLessThanOrEqualTo(MAX_PAUSE);
    }

    /** The pauses depend on the application's pool here, so they are only reported. */
    @Test
    void losesAndRepeatsNothingWithTheBeansTableOnGalera() throws Exception {
        runFaults(true);
    }

    private void runFaults(boolean shared) throws Exception {
        List<ClusterFault> faults = faults();
        try (ClusterStack stack = new ClusterStack(shared ? "cluster-campaign-shared" : "cluster-campaign", shared)) {
            stack.start(Campaign.backlog(), 200 + 35 * faults.size());
            try (ClusterLoad load = new ClusterLoad(stack, random)) {
                load.awaitService(stack.nodes());
                stack.startReplay();
                for (ClusterFault fault : faults) {
                    run(fault, stack, load);
                }
                report(shared ? "cluster faults, shared transactions" : "cluster faults", stack.audit(load.finish()));
            }
        }
        assertThat(duringReplay).as("faults during the replay").isPositive();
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
                .formatted(pauses.size() + 1, seed, fault, owner.name(), holder.name(), moment));

        Duration pause = fault.run(stack, load, Duration.ofMillis(2_000 + random.nextInt(4_000)));

        pauses.add(pause);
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
        List<Long> millis = pauses.stream().map(Duration::toMillis).sorted().toList();
        Campaign.recordResult(
                name,
                pauses.size(),
                "" + seed,
                "%s; no branch in doubt; %d faults during the replay; backlog %d; median pause %d ms, longest %d ms"
                        .formatted(
                                ledger.summary(),
                                duringReplay,
                                Campaign.backlog(),
                                millis.get(millis.size() / 2),
                                Collections.max(millis)));
    }
}
