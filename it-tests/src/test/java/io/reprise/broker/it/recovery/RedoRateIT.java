package io.reprise.broker.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.shop.Shop;
import io.reprise.broker.it.suite.RepriseClient;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares an ordered redo by a bean with 15 sessions with the normal work of a bean with one; see docs/design/BENCHMARK.md. */
@Tag("bench")
@Timeout(1_800)
class RedoRateIT {

    private static final int MESSAGES = Integer.getInteger("bench.redone", 5_000);
    private static final int ROUNDS = 5;

    @ParameterizedTest
    @EnumSource(Shop.Transactions.class)
    void anOrderedRedoReachesFourFifthsOfTheRateOfOneSession(Shop.Transactions transactions, @TempDir Path folder)
            throws Exception {
        try (ShopRounds rounds = new ShopRounds(transactions, 1, folder)) {
            rounds.start();
            RepriseClient broker = rounds.shop.broker();
            List.of(SerialTimedBean.SINGLE, TimedBean.MANY)
                    .forEach(queue -> broker.createQueue(queue, Map.of("accessType", "non-exclusive")));
            rounds.shop.deploy(ShrinkWrap.create(WebArchive.class, "timed.war")
                    .addClasses(TimedBean.class, SerialTimedBean.class));
            broker.createRestorePoint("empty");
            rate(rounds, () -> drainBacklog(rounds.shop, TimedBean.MANY));
            double[] shares = new double[ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                double single = rate(rounds, () -> drainBacklog(rounds.shop, SerialTimedBean.SINGLE));
                double redo = rate(
                        rounds,
                        () -> broker.recover("empty", List.of(TimedBean.MANY), Map.of(), () -> {}, Shop.TIMEOUT));
                Campaign.log("%s: one session %.0f/s, ordered redo %.0f/s".formatted(transactions, single, redo));
                shares[round] = redo / single;
            }
            Arrays.sort(shares);

            assertThat(shares[ROUNDS / 2]).isGreaterThanOrEqualTo(0.8);
        }
    }

    private static void drainBacklog(Shop shop, String queue) {
        shop.broker().changeQueue(queue, Map.of("egressEnabled", false));
        shop.command()
                .pipe("work\n".repeat(MESSAGES), "publish --queue " + queue)
                .ok();
        shop.broker().changeQueue(queue, Map.of("egressEnabled", true));
        shop.broker().awaitDrained(queue, Shop.TIMEOUT);
    }

    /** Returns the messages per second between the first row and the last. */
    private static double rate(ShopRounds rounds, Runnable work) throws SQLException {
        rounds.tables.execute("TRUNCATE journal");
        work.run();
        LongSummaryStatistics nanos = rounds.tables.column("SELECT line FROM journal").stream()
                .mapToLong(Long::parseLong)
                .summaryStatistics();
        return (nanos.getCount() - 1) * 1e9 / (nanos.getMax() - nanos.getMin());
    }
}
