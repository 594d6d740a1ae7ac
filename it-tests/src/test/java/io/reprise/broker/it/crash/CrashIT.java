package io.reprise.broker.it.crash;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.reprise.broker.it.ahead.AheadLoad;
import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.model.documentation.CampaignPage;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.jboss.as.controller.client.helpers.Operations;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills the server or the broker's database under load. Six publishers send single messages, and two send transactions of ten. Four of the
 * six also insert a row in the same XA transaction. A bean with 15 sessions inserts a row for each message, and forwards a third of them to
 * a bean with 5.
 *
 * <p>Before the server is killed, a third XA resource blocks seven transactions, one at each step of the two phases. The senders that
 * insert a row are blocked in each {@link SenderPosition}. Every third kill also hits the beans of an {@link AheadLoad}, which are then at
 * their bounds. After recovery:
 *
 * <ul>
 *   <li>Every confirmed message has exactly one row. One in seven uses a non-XA last resource, where a repeated row is allowed and
 *       reported.
 *   <li>Transactions are atomic, a sender's row exists exactly if its message arrived, and nothing is in doubt.
 *   <li>Each {@code JMSXDeliveryCount} matches the deliveries that the bean saw, within the exceptions that the manual names.
 * </ul>
 */
@Tag("system")
@Tag("smoke")
class CrashIT {

    /** The number of messages that must be acknowledged after the database restarts, before it is killed again. */
    private static final int MESSAGES_AFTER_RESTART = 20;

    private static CrashStack stack;
    private static AheadLoad ahead;

    @BeforeAll
    static void start() throws Exception {
        stack = CrashStack.start();
        ahead = new AheadLoad(LoadFolder.path().resolve("ahead"), stack::client, 1);
        ahead.start(stack.server().management()::deploy);
    }

    @AfterAll
    static void stop() {
        if (stack != null) {
            stack.close();
        }
    }

    @Test
    @Tag("bench")
    @Tag(CampaignPage.LONG_FORM)
    void everyAcknowledgedMessageIsProcessedOnceWhenServerIsKilledInEveryCommitPhase() throws Exception {
        long seed = Campaign.seed();
        Random random = new Random(seed);
        List<String> publishers = new ArrayList<>();
        Ledger ledger = new Ledger(stack.applicationDatabase()::connect);
        List<String> stalledSenders = new ArrayList<>(stack.stallSenders("stored"));
        Awaitility.await("the broker to prepare beside the database")
                .until(stack.client()::preparedBranches, count -> count == SenderPosition.values().length);

        for (int round = 1; round <= Campaign.rounds(); round++) {
            int target = Campaign.randomMessageCount(random);
            Campaign.log("server kill " + round + " of seed " + seed + " after " + target + " messages");
            Publishers load = Publishers.startInserting(stack.server().httpUri(), "s" + round, random, true);
            publishers.addAll(load.names());
            load.awaitAcknowledged(target);
            stack.stallInEveryPhase();
            if (includesBeansAhead(round)) {
                runAheadOfStalledDatabase();
                // These get to their positions only because their resources vote before the broker's prepare is
                // durable.
                stalledSenders.addAll(stack.stallSenders("unstored" + round));
                stack.killServer();
                stack.resumeDatabase();
            } else {
                stack.killServer();
            }

            load.awaitRequestsEnded();
            stack.restartServer();
            if (includesBeansAhead(round)) {
                ahead.awaitConsumers();
                ahead.checkAfterFault();
            }
            // In about half of the rounds, the next load starts while recovery from the kill is still running.
            if (random.nextBoolean() || round == Campaign.rounds()) {
                stack.awaitSettled();
                ledger = verifyPublishers(publishers);
            }
        }

        for (String sender : stalledSenders) {
            ledger.checkRolledBack(sender);
        }
        Campaign.log(stack.checkCounts().summary());
        CampaignPage.report("Kills of the server, XA datasource", Campaign.rounds() + " kills", ledger.summary());
    }

    @Test
    @Tag(CampaignPage.LONG_FORM)
    void everyAcknowledgedMessageIsProcessedOnceWhenDatabaseIsKilled() throws Exception {
        long seed = Campaign.seed();
        Random random = new Random(seed);
        Publishers load = Publishers.startInserting(stack.server().httpUri(), "d", random, false);
        Duration longest = Duration.ZERO;

        for (int round = 1; round <= Campaign.rounds(); round++) {
            int target = Campaign.randomMessageCount(random);
            Campaign.log("database kill " + round + " of seed " + seed + " after " + target + " messages");
            load.awaitAcknowledged(load.acknowledged() + target);

            if (includesBeansAhead(round)) {
                runAheadOfStalledDatabase();
            }
            stack.killDatabase();

            long before = load.acknowledged();
            stack.database().start();
            long restartNanos = System.nanoTime();
            load.awaitAcknowledged(before + MESSAGES_AFTER_RESTART);
            Duration resumeTime = Duration.ofNanos(System.nanoTime() - restartNanos);
            longest = resumeTime.compareTo(longest) > 0 ? resumeTime : longest;
            if (includesBeansAhead(round)) {
                ahead.checkAfterFault();
            }
        }

        load.stop();
        stack.awaitSettled();
        Ledger ledger = verifyPublishers(load.names());
        stack.checkCounts();
        Campaign.log("publishing again at most " + longest.toMillis() + " ms after the database");
        CampaignPage.report("Kills of the database, XA datasource", Campaign.rounds() + " kills", ledger.summary());
    }

    @Test
    void aSuspensionWaitsForBeansThatRanAheadAndRepeatsNothing() throws Exception {
        ServerManagement management = stack.server().management();
        stopWhileBeansAreAhead(() -> management.call(Operations.createOperation("suspend")));

        management.call(Operations.createOperation("resume"));

        ahead.awaitConsumers();
        ahead.checkNothingRepeated();
    }

    @Test
    @Tag("campaign")
    void aCleanStopWaitsForBeansThatRanAheadAndRepeatsNothing() throws Exception {
        stopWhileBeansAreAhead(stack.server()::stop);

        stack.restartServer();

        ahead.awaitConsumers();
        ahead.checkNothingRepeated();
    }

    /** The database answers again only when the server has begun to stop its beans. */
    private static void stopWhileBeansAreAhead(Runnable stop) throws Exception {
        runAheadOfStalledDatabase();
        int before = serverLog().length();
        CompletableFuture<Void> stopping = CompletableFuture.runAsync(stop);
        try {
            Awaitility.await("the server to begin its suspension")
                    .atMost(CrashStack.TIMEOUT)
                    .until(() -> serverLog().indexOf("Suspending server", before) >= 0);
        } finally {
            stack.resumeDatabase();
        }
        stopping.join();
    }

    private static String serverLog() throws IOException {
        return Files.readString(stack.server().log(), ISO_8859_1);
    }

    private static boolean includesBeansAhead(int round) {
        return round % 3 == 1;
    }

    private static void runAheadOfStalledDatabase() throws Exception {
        ahead.holdBacklog();
        stack.stallDatabase();
        ahead.runAhead();
    }

    private static Ledger verifyPublishers(List<String> publishers) throws Exception {
        Ledger ledger = new Ledger(stack.applicationDatabase()::connect);
        for (String publisher : publishers) {
            ledger.check(publisher);
        }
        return ledger;
    }
}
