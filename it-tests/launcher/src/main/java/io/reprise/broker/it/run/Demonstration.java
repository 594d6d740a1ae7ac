package io.reprise.broker.it.run;

import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SubjectClient;
import java.io.PrintStream;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs the demonstration. Two beans receive a week of earthquakes as they are published, and a third waits out an outage.
 * A table of earthquakes is destroyed and recovered, and a bean that joins late gets a full replay. Then a misspelt
 * subscription is corrected, and a live subscriber receives last values.
 */
final class Demonstration {

    private final String runId = UUID.randomUUID().toString();
    private final PrintStream out;
    private final ReplayLogStep log;
    private final MessageHistoryStep history;
    private final PublishingStep publishing;
    private final OutageStep outage;
    private final RecoveryStep recovery;
    private final LateJoinerStep lateJoining;
    private final SubscriptionCorrectionStep correction;
    private final StockTicker stocks;

    Demonstration(
            WildFlyServer server,
            BrokerDatabase database,
            RepriseClient client,
            SubjectClient subjects,
            MessageOutput output) {
        DemonstrationClient calls = new DemonstrationClient(server.httpUri());
        this.out = output.out();
        this.log = new ReplayLogStep(client, out);
        this.history = new MessageHistoryStep(client, out);
        this.publishing = new PublishingStep(calls, output);
        this.outage = new OutageStep(server.management(), client, out);
        this.recovery = new RecoveryStep(server.management(), client, new EarthquakeTable(database), out);
        this.lateJoining = new LateJoinerStep(server.management(), client, calls, output);
        this.correction = new SubscriptionCorrectionStep(client, out);
        this.stocks = new StockTicker(subjects, output);
    }

    boolean runAndVerify(@Nullable Failover failover) {
        Counts counts = new Counts();
        Step.run("create the replay log", log::enable);
        Step.run("switch the message history on", history::enable);
        Step.run("prepare the outage", outage::prepare);
        Step.run("prepare the recovery", recovery::prepare);
        Step.run("prepare the late joiner", lateJoining::prepare);
        Step.run("prepare the correction", correction::prepare);
        Runnable publish = () -> publishing.run(runId, counts);
        if (failover == null) {
            Step.run("publish the earthquakes", publish);
        } else {
            Step.run("publish the earthquakes during a failover", () -> failover.during(publish, counts));
        }
        Step.run("wait out an outage", () -> outage.run(counts));
        Step.run("destroy and recover a table", () -> recovery.run(counts));
        Step.run("replay to the late joiner", () -> lateJoining.run(runId, counts));
        Step.run("correct a subscription", () -> correction.run(counts));
        Step.run("show the stock prices", () -> stocks.run(counts));
        counts.print(out);
        out.println(
                counts.allMatch()
                        ? "Demonstration: every count matches"
                        : "Demonstration: FAILED, see the counts above");
        return counts.allMatch();
    }
}
