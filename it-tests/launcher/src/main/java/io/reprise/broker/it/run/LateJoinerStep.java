package io.reprise.broker.it.run;

import io.reprise.broker.it.demo.DemonstrationResult;
import io.reprise.broker.it.demo.LateArchive;
import io.reprise.broker.it.demo.LateJoiner;
import io.reprise.broker.it.demo.LateResult;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.RepriseClient;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** The step that deploys a bean after publishing, which gets a full replay in order beside a live sender. */
record LateJoinerStep(ServerManagement management, RepriseClient client, DemonstrationClient calls, MessageOutput out) {

    /** The number of lines to print; the rest of the 1,707 add nothing new. */
    private static final int LINES_SHOWN = 5;

    private static final int SENT_MEANWHILE = 60;
    private static final int FILLER_BYTES = 20_000;
    private static final Duration SEND_INTERVAL = Duration.ofMillis(40);

    /** Deletes an earlier run's queue, which remembers that the {@code replayId} was used, so that the bean replays in every run. */
    void prepare() {
        if (client.hasQueue(LateJoiner.QUEUE)) {
            client.deleteQueue(LateJoiner.QUEUE);
        }
    }

    void run(String run, Counts counts) {
        out.heading("Late joiner: deploying " + LateArchive.NAME
                + ", whose bean requests a full replay (replayFrom=beginning), while " + SENT_MEANWHILE
                + " more are published");
        CompletableFuture<Void> sender = CompletableFuture.runAsync(() -> sendMeanwhile(run));
        management.deploy(LateArchive.create());
        int expected = DemonstrationResult.EVENTS + SENT_MEANWHILE;
        LateResult replayed = receive(run, expected);
        sender.join();
        counts.add("late joiner: replayed or sent meanwhile", replayed.received(), expected);
        counts.recordOrder(replayed.inOrder());
        if (replayed.ofEarlierRuns() > 0) {
            counts.remark("messages from earlier runs replayed to the late joiner: " + replayed.ofEarlierRuns());
        }
        out.heading("Late joiner: publishing one live message");
        publish(run, expected + 1);
        counts.add("received live by the late joiner", receive(run, 1).received(), 1);
    }

    private void sendMeanwhile(String run) {
        for (int n = 1; n <= SENT_MEANWHILE; n++) {
            publish(run, DemonstrationResult.EVENTS + n);
            ReplayLogStep.publishFiller(client, FILLER_BYTES);
            LockSupport.parkNanos(SEND_INTERVAL.toNanos());
        }
    }

    private void publish(String run, int number) {
        calls.call("POST", "/demo/live?run=" + run + "&number=" + number, out::message);
    }

    private LateResult receive(String run, int count) {
        AtomicInteger lineNumber = new AtomicInteger();
        String last = calls.call(
                "GET",
                "/late/received?run=" + run + "&count=" + count,
                line -> show(line, lineNumber.incrementAndGet()));
        return LateResult.parse(last);
    }

    private void show(String line, int lineNumber) {
        if (lineNumber <= LINES_SHOWN) {
            out.message(line);
        } else if (lineNumber == LINES_SHOWN + 1) {
            out.message("… and so on");
        }
    }
}
