package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.ahead.AheadLoad;
import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.cluster.ProtocolChecks;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.suite.SuiteUsers;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The short form of {@link ClusterCampaignIT}, with one kill of the owner. That also hits beans that run ahead on both nodes, and checks
 * their delivery counts.
 */
@Tag("system")
@Tag("smoke")
class ClusterFailoverIT {

    @Test
    void losesAndRepeatsNothingWhenTheOwnerIsKilledBetweenPrepareAndCommit() throws Exception {
        try (ClusterStack stack = new ClusterStack("cluster-failover")) {
            stack.start(1_000, 130);
            AheadLoad ahead = stack.startBeansAhead();
            new ProtocolChecks(stack.owner(), stack.other(stack.owner()), SuiteUsers.SUITE).run();
            try (ClusterLoad load = new ClusterLoad(stack, new Random(Campaign.seed()))) {
                load.awaitService(stack.nodes());
                ClusterNode owner = stack.owner();
                ClusterNode survivor = stack.other(owner);
                stack.startReplay();
                stack.holdTransaction(owner, CrashPoint.CommitPhase.LAST_PREPARE);

                ahead.holdBacklog();
                owner.cutOffFromDatabase();
                // After a takeover the old owner's beans bind again, and a kill after that would be a second fault.
                ahead.runAheadUnless(() -> !stack.owner().equals(owner));
                owner.server().kill();
                owner.reconnect();

                load.awaitService(List.of(survivor));
                assertThat(stack.owner()).isSameAs(survivor);
                assertThat(survivor.client().preparedBranches())
                        .as("branches of the killed node")
                        .isPositive();
                ahead.checkAfterFault();

                load.stop(survivor);
                stack.releaseTransaction();
                owner.restart();
                load.start(owner);
                load.awaitService(List.of(owner));
                Campaign.recordResult(
                        "cluster failover",
                        1,
                        "" + Campaign.seed(),
                        stack.audit(load.finish()).summary());
            }
        }
    }
}
