package io.reprise.broker.it.run;

import io.reprise.broker.it.demo.DemonstrationResult;
import java.io.PrintStream;

/** The demonstration step that publishes the week's events, and prints the messages as the two beans receive them. */
record PublishingStep(DemonstrationClient calls, PrintStream out) {

    void run(String run, Counts counts) {
        out.println("Demonstration: publishing " + DemonstrationResult.EVENTS + " earthquakes; the two beans receive:");
        String last = calls.call("POST", "/demo/run?run=" + run, out::println);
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
