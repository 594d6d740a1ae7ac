package io.reprise.broker.it.run;

import io.reprise.broker.it.demo.DemonstrationResult;
import java.util.concurrent.atomic.AtomicInteger;

/** The demonstration step that publishes the week's events, and reports as the two beans receive them. */
record PublishingStep(DemonstrationClient calls, MessageOutput out) {

    void run(String run, Counts counts) {
        out.heading("Demonstration: publishing " + DemonstrationResult.EVENTS + " earthquakes; the two beans receive");
        AtomicInteger received = new AtomicInteger();
        String last = calls.call("POST", "/demo/run?run=" + run, line -> {
            out.message(line);
            out.progress(received.incrementAndGet(), DemonstrationResult.EVENTS + DemonstrationResult.STRONG);
        });
        if (DemonstrationResult.isResult(last)) {
            count(DemonstrationResult.parse(last), counts);
        } else {
            counts.fail("the demonstration ended without its counts: " + last);
        }
    }

    private static void count(DemonstrationResult result, Counts counts) {
        counts.add("published", result.published(), DemonstrationResult.EVENTS);
        counts.add("received from earthquakes-all", result.all(), DemonstrationResult.EVENTS);
        counts.add("received from earthquakes-strong", result.strong(), DemonstrationResult.STRONG);
        counts.recordOrder(result.inOrder());
        if (result.ofEarlierRuns() > 0) {
            counts.remark("messages left by an interrupted earlier run: " + result.ofEarlierRuns());
        }
    }
}
