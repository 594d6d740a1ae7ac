package io.reprise.broker.it.recovery;

import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.campaign.Campaign;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/** Backs both beans' tables up at random depths of their backlogs, restores them at others, and compares them with the reference. */
final class BackupRounds {

    private static final int ORDERS = 150;

    final LongAdder redone = new LongAdder();

    private final Bookings bookings;
    private final Random random = new Random(Campaign.seed());

    BackupRounds(Bookings bookings) {
        this.bookings = bookings;
    }

    /** @param fault happens between the backups and their restores, while the beans have a backlog */
    void run(String label, Runnable fault) {
        bookings.send(ORDERS);
        atRandomMoments(ORDERS / 2, bean -> bookings.backUp(bean, label));
        bookings.send(ORDERS / 3);
        fault.run();
        recover(label);
    }

    void recover(String label) {
        atRandomMoments(0, bean -> redone.add(bookings.recover(bean, label)));
        bookings.assertTablesEqual();
    }

    private void atRandomMoments(int leastDepth, Consumer<String> step) {
        List<CompletableFuture<Void>> steps = new ArrayList<>();
        for (String bean : Bookings.RESTORED) {
            int depth = random.nextInt(leastDepth, ORDERS);
            steps.add(CompletableFuture.runAsync(
                    () -> {
                        await().atMost(Bookings.LIMIT)
                                .pollInterval(Duration.ofMillis(20))
                                .until(() -> bookings.client.depth(bean) <= depth);
                        step.accept(bean);
                    },
                    work -> new Thread(work, bean).start()));
        }
        CompletableFuture.allOf(steps.toArray(CompletableFuture<?>[]::new)).join();
    }
}
