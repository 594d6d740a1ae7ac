package io.reprise.broker.it.run;

import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SubjectClient;
import java.io.PrintStream;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs the demonstration. Two beans receive a week of earthquakes as they are published, and a third joins late and
 * gets a full replay. Then a misspelt subscription is corrected, and a live subscriber receives last values.
 */
final class Demonstration {

    private final String run = UUID.randomUUID().toString();
    private final PrintStream out;
    private final KeptLog log;
    private final Publishing publishing;
    private final LateJoining lateJoining;
    private final Correction correction;
    private final StockTicker stocks;

    Demonstration(WildFlyServer server, RepriseClient client, SubjectClient subjects, PrintStream out) {
        DemonstrationCalls calls = new DemonstrationCalls(server.httpUri());
        this.out = out;
        this.log = new KeptLog(client, out);
        this.publishing = new Publishing(calls, out);
        this.lateJoining = new LateJoining(server.management(), client, calls, out);
        this.correction = new Correction(client, out);
        this.stocks = new StockTicker(subjects, out);
    }

    /** Runs all steps, and returns whether every count matched. */
    boolean matches(@Nullable Failover failover) {
        Counts counts = new Counts();
        Step.run("create the replay log", log::switchOn);
        Step.run("prepare the late joiner", lateJoining::prepare);
        Step.run("prepare the correction", correction::prepare);
        Runnable publish = () -> publishing.run(run, counts);
        if (failover == null) {
            Step.run("publish the earthquakes", publish);
        } else {
            Step.run("publish the earthquakes during a failover", () -> failover.during(publish, counts));
        }
        Step.run("replay to the late joiner", () -> lateJoining.run(run, counts));
        Step.run("correct a subscription", () -> correction.run(counts));
        Step.run("show the stock prices", () -> stocks.run(counts));
        counts.print(out);
        out.println(
                counts.match() ? "Demonstration: every count matches" : "Demonstration: FAILED, see the counts above");
        return counts.match();
    }
}
