package io.reprise.broker.it.crash;

import io.reprise.broker.it.campaign.Campaign;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills the server or the database under load. The load has 8 publishers, and two beans with 15 and 5 sessions that
 * write to an XA datasource and forward messages.
 */
@Tag("system")
@Tag("smoke")
class CrashIT {

    /** The number of messages that must be acknowledged after the database restarts, before it is killed again. */
    private static final int MESSAGES_AFTER_RESTART = 20;

    private static CrashStack stack;

    @BeforeAll
    static void start() throws Exception {
        stack = CrashStack.start();
    }

    @AfterAll
    static void stop() {
        if (stack != null) {
            stack.close();
        }
    }

    @Test
    @Tag("bench")
    void everyAcknowledgedMessageIsProcessedOnceWhenServerIsKilledInEveryCommitPhase() throws Exception {
        long seed = Campaign.seed();
        Random random = new Random(seed);
        List<String> publishers = new ArrayList<>();
        Ledger ledger = new Ledger(stack.applicationDatabase()::connect);

        for (int round = 1; round <= Campaign.rounds(); round++) {
            int target = Campaign.randomMessageCount(random);
            Campaign.log("server kill " + round + " of seed " + seed + " after " + target + " messages");
            Publishers load = Publishers.start(stack.server().httpUri(), "s" + round, random, true);
            publishers.addAll(load.names());
            load.awaitAcknowledged(target);
            stack.stallInEveryPhase();
            stack.killServer();

            load.awaitRequestsEnded();
            stack.restartServer();
            // In about half of the rounds, the next load starts while recovery from the kill is still running.
            if (random.nextBoolean() || round == Campaign.rounds()) {
                stack.awaitSettled();
                ledger = verifyPublishers(publishers);
            }
        }

        DeliveryCountCheck counts = stack.checkCounts();
        Campaign.recordResult(
                "kill -9 of the server", Campaign.rounds(), "" + seed, ledger.summary() + "; " + counts.summary());
    }

    @Test
    void everyAcknowledgedMessageIsProcessedOnceWhenDatabaseIsKilled() throws Exception {
        long seed = Campaign.seed();
        Random random = new Random(seed);
        Publishers load = Publishers.start(stack.server().httpUri(), "d", random, false);
        Duration longest = Duration.ZERO;

        for (int round = 1; round <= Campaign.rounds(); round++) {
            int target = Campaign.randomMessageCount(random);
            Campaign.log("database kill " + round + " of seed " + seed + " after " + target + " messages");
            load.awaitAcknowledged(load.acknowledged() + target);

            stack.database().kill();

            long before = load.acknowledged();
            stack.database().start();
            long restartNanos = System.nanoTime();
            load.awaitAcknowledged(before + MESSAGES_AFTER_RESTART);
            Duration resumeTime = Duration.ofNanos(System.nanoTime() - restartNanos);
            longest = resumeTime.compareTo(longest) > 0 ? resumeTime : longest;
        }

        load.stop();
        stack.awaitSettled();
        Ledger ledger = verifyPublishers(load.names());
        stack.checkCounts();
        Campaign.recordResult(
                "kill -9 of the broker's database",
                Campaign.rounds(),
                "" + seed,
                ledger.summary() + "; publishing again at most " + longest.toMillis() + " ms after the database");
    }

    private static Ledger verifyPublishers(List<String> publishers) throws Exception {
        Ledger ledger = new Ledger(stack.applicationDatabase()::connect);
        for (String publisher : publishers) {
            ledger.check(publisher);
        }
        return ledger;
    }
}
