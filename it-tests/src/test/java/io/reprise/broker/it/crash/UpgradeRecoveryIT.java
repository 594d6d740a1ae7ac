package io.reprise.broker.it.crash;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.cluster.PreviousRelease;
import io.reprise.broker.it.suite.BrokerEar;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server of the previous release is killed at every step of a two-phase commit, and comes back with this one. */
@Tag("system")
class UpgradeRecoveryIT {

    @Test
    void completesEveryOverlappedCommitOfThePreviousRelease(@TempDir Path folder) throws Exception {
        Path previous = PreviousRelease.ear(folder);
        Random random = new Random(Campaign.seed());
        try (CrashStack stack = CrashStack.start(previous, Map.of())) {
            Publishers load = Publishers.start(stack.server().httpUri(), "s", random, true);
            load.awaitAcknowledged(Campaign.randomMessageCount(random));
            stack.stallInEveryPhase();
            stack.killServer();
            load.awaitRequestsEnded();
            assertThat(CrashStack.DECISIONS.pending())
                    .as("a decision that names the broker twice")
                    .anySatisfy(record -> assertThat(record)
                            .content(ISO_8859_1)
                            .containsPattern("(?s)RepriseConnectionFactory.*RepriseConnectionFactory"));

            stack.replaceBroker(previous, BrokerEar.file());
            stack.restartServer();

            stack.awaitSettled();
            Ledger ledger = new Ledger(stack.applicationDatabase()::connect);
            for (String publisher : load.names()) {
                ledger.check(publisher);
            }
        }
    }
}
