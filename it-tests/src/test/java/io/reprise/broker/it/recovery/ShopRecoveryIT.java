package io.reprise.broker.it.recovery;

import static io.reprise.broker.model.documentation.CampaignPage.format;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.shop.Shop;
import io.reprise.broker.model.documentation.CampaignPage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A recovery gives the shop the same tables and receipts. Its beans have 15 sessions, retries, priorities and delays, and update three rows
 * by {@code x = (3x + n) mod p}, so the result depends on the order. The campaign backs up and recovers at random moments on two nodes. It
 * kills the owner before a recovery and during a redo, and hands the VPN over during a restore and a redo, each with and without
 * {@code --batch}.
 */
class ShopRecoveryIT {

    private static final int CAMPAIGN_ROUNDS = 15;
    private static final int BATCH_SIZE = 8;

    @Tag("system")
    @ParameterizedTest
    @EnumSource(Shop.Transactions.class)
    void anOrderedRecoveryGivesTheSameTablesAndAParallelOneDoesNot(Shop.Transactions transactions, @TempDir Path folder)
            throws Exception {
        try (ShopRounds rounds = new ShopRounds(transactions, 1, folder)) {
            rounds.start();
            rounds.run(ShopRounds.Fault.NONE, 1);
            rounds.run(ShopRounds.Fault.NONE, BATCH_SIZE);
            rounds.recoverAgain(1, "--drop-sends");

            assertThatThrownBy(() -> rounds.recoverAgain(2, "--drop-sends --parallel"))
                    .hasMessageMatching("(?s).*(the journal|redo differs|dead-lettered).*");
        }
    }

    @Tag("campaign")
    @Timeout(1_800)
    @ParameterizedTest
    @EnumSource(Shop.Transactions.class)
    void everyBackupRecoversOnTwoNodesDespiteKillsAndFailovers(Shop.Transactions transactions, @TempDir Path folder)
            throws Exception {
        List<ShopRounds.Fault> faults = List.of(ShopRounds.Fault.values());
        try (ShopRounds rounds = new ShopRounds(transactions, 2, folder)) {
            rounds.start();
            for (int round = 0; round < CAMPAIGN_ROUNDS; round++) {
                // Each fault occurs once in batches, and once without.
                rounds.run(faults.get(round / 2 < faults.size() ? round / 2 : 0), round % 2 == 0 ? BATCH_SIZE : 1);
                Campaign.log(transactions + " round " + (round + 1) + "; redone so far: " + rounds.redone());
            }
            rounds.recoverAgain(CAMPAIGN_ROUNDS - 2, "--drop-sends --batch " + BATCH_SIZE);
            CampaignPage.report(
                    "Ordered recovery, " + transactions.title(),
                    CAMPAIGN_ROUNDS + " backups",
                    format(
                            "%,d messages were redone, with the same balances and receipts each time.",
                            rounds.redone()));
        }
    }
}
