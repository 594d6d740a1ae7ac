package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.shop.FaultyShop.Driver;
import io.reprise.broker.it.shop.FaultyShop.Step;
import io.reprise.broker.it.shop.app.OrderBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shop's database fails during two-phase commits, and its tables become exact without an operator. */
@Tag("system")
class InterruptedXaCommitIT {
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(3);

    @Test
    @Tag("smoke")
    void aCommitWaitsForTheEndOfAHalfClosedMariaDbSession() throws Exception {
        try (FaultyShop shop = new FaultyShop(Driver.MARIADB, SOCKET_TIMEOUT, Map.of())) {
            shop.start();

            halfCloseCommit(shop);
        }
    }

    @Test
    @Tag("smoke")
    void aCommitSurvivesARestartOfPostgreSql() throws Exception {
        try (FaultyShop shop = new FaultyShop(Driver.POSTGRESQL, Duration.ZERO, Map.of())) {
            shop.start();

            restartDatabaseDuring(Step.COMMIT, shop);
        }
    }

    @Test
    void everyFaultOnMariaDbLeavesExactTables() throws Exception {
        try (FaultyShop shop = new FaultyShop(Driver.MARIADB, SOCKET_TIMEOUT, Map.of())) {
            shop.start();

            interruptEachStep(shop);
            restartDatabaseUnderLoad(shop, 1);

            shop.orderWith(Step.COMMIT, Fault.CUT_DELIVER_LATE);
            shop.assertDecisionIsKept();
            killServerWhileSessionStaysOpen(shop);

            shop.orderWith(Step.COMMIT, Fault.HOLD_REQUEST);
            killServerWhileSessionStaysOpen(shop);
        }
    }

    @Test
    void everyFaultOnPostgreSqlLeavesExactTables() throws Exception {
        try (FaultyShop shop = new FaultyShop(Driver.POSTGRESQL, SOCKET_TIMEOUT, Map.of())) {
            shop.start();

            interruptEachStep(shop);
            restartDatabaseDuring(Step.PREPARE, shop);
            restartDatabaseUnderLoad(shop, 5);
            stopDatabaseForManyAttempts(shop);

            shop.orderWith(Step.COMMIT, Fault.HOLD_REQUEST);
            shop.shop.server().kill();
            shop.startServer();
            shop.awaitExactTables();
        }
    }

    @Test
    void mySqlsDriverKeepsItsCommitsAndGetsAdvice() throws Exception {
        try (FaultyShop shop = new FaultyShop(Driver.MYSQL, SOCKET_TIMEOUT, Map.of())) {
            shop.start();
            assertThat(shop.status()).contains("switchover-unprotected");

            halfCloseCommit(shop);
            shop.shop.broker().changeQueue(OrderBean.QUEUE, Map.of("maxRedelivery", 0));
            shop.orderWith(Step.PREPARE, Fault.CUT_AFTER);
            shop.orderWith(Step.COMMIT, Fault.CUT_AFTER);
            shop.awaitExactTables();
        }
    }

    private static void halfCloseCommit(FaultyShop shop) throws Exception {
        shop.orderWith(Step.COMMIT, Fault.CUT_DELIVER_LATE);
        shop.assertDecisionIsKept();
        shop.at(Step.COMMIT).dropDelayed();
        shop.awaitExactTables();
    }

    /** A rollback is recovery's. {@link UnfinishedCommitIT} combines a fault of recovery's connection with a late commit. */
    private static void interruptEachStep(FaultyShop shop) throws Exception {
        // A retry that waits for the lock of its own first attempt fails again.
        shop.shop.broker().changeQueue(OrderBean.QUEUE, Map.of("maxRedelivery", 0));
        for (Fault fault : List.of(
                Fault.CUT_BEFORE, Fault.CUT_AFTER, Fault.CUT_DELIVER_LATE, Fault.HOLD_REQUEST, Fault.HOLD_ANSWER)) {
            interrupt(shop, fault, List.of(Step.COMMIT, Step.PREPARE, Step.END, Step.START));
            interrupt(shop, fault, List.of(Step.ROLLBACK));
        }
    }

    /** A fault that leaves a connection open lasts until the driver has given up, and recovery has run. */
    private static void interrupt(FaultyShop shop, Fault fault, List<Step> steps) throws Exception {
        for (Step step : steps) {
            shop.orderWith(step, fault);
        }
        if (fault != Fault.CUT_BEFORE && fault != Fault.CUT_AFTER) {
            assertNoDeadLettersForSomeScans(shop);
        }
        for (Step step : steps) {
            shop.at(step).dropDelayed();
            shop.at(step).resume();
        }
        shop.awaitExactTables();
    }

    private static void restartDatabaseDuring(Step step, FaultyShop shop) throws Exception {
        shop.orderWith(step, Fault.HOLD_REQUEST);
        shop.database.stop().run();
        shop.at(step).resume();
        shop.database.start().run();
        shop.awaitExactTables();
    }

    private static void restartDatabaseUnderLoad(FaultyShop shop, int restarts) throws Exception {
        for (int i = 0; i < restarts; i++) {
            int commits = shop.at(Step.COMMIT).markedCount();
            shop.order(40);
            await().atMost(FaultyShop.TIMEOUT)
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> shop.at(Step.COMMIT).markedCount() > commits + 20);
            shop.database.stop().run();
            shop.database.start().run();
            shop.awaitExactTables();
        }
    }

    private static void stopDatabaseForManyAttempts(FaultyShop shop) throws Exception {
        shop.shop.broker().changeQueue(OrderBean.QUEUE, Map.of("maxRedelivery", 1));
        shop.database.stop().run();
        shop.order(8);
        assertNoDeadLettersForSomeScans(shop);
        shop.database.start().run();
        shop.awaitExactTables();
    }

    private static void assertNoDeadLettersForSomeScans(FaultyShop shop) {
        await().during(SOCKET_TIMEOUT.multipliedBy(2))
                .atMost(FaultyShop.TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(shop.shop::deadLetters, List::isEmpty);
    }

    /** As when the server's host loses its power. */
    private static void killServerWhileSessionStaysOpen(FaultyShop shop) {
        shop.shop.server().kill();
        shop.startServer();
        shop.assertDecisionIsKept();

        shop.database.stop().run();
        shop.database.start().run();
        shop.awaitExactTables();
    }
}
