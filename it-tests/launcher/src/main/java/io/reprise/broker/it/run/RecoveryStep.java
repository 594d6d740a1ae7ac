package io.reprise.broker.it.run;

import static io.reprise.broker.it.demo.DemonstrationResult.EVENTS;
import static io.reprise.broker.it.demo.EarthquakeRecorder.QUEUE;

import io.reprise.broker.it.demo.EarthquakeRecorder;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The step that backs a table up while a bean fills it, drops it, and recovers it from the backup and its restore point. */
record RecoveryStep(ServerManagement management, RepriseClient client, EarthquakeTable table, PrintStream out) {

    private static final String APPLICATION = "recorder.war";
    private static final String POINT = "demonstration";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Recreates the queue and the table, which an interrupted run may have left. */
    void prepare() {
        if (client.hasQueue(QUEUE)) {
            client.deleteQueue(QUEUE);
        }
        client.createQueue(QUEUE, Map.of("accessType", "non-exclusive"));
        client.subscribe(QUEUE, "quakes/>");
        table.create();
    }

    void run(Counts counts) {
        management.deploy(ShrinkWrap.create(WebArchive.class, APPLICATION).addClass(EarthquakeRecorder.class));
        Awaitility.await("the first rows").atMost(TIMEOUT).until(() -> table.rows() >= EVENTS / 2);
        client.createRestorePoint(POINT, List.of(QUEUE), table::backUp);
        client.awaitDrained(QUEUE, TIMEOUT);

        table.destroy();
        AtomicLong backedUp = new AtomicLong();
        Runnable restore = () -> {
            table.restore();
            backedUp.set(table.rows());
            out.println("Recovery: dropped the table of earthquakes; its backup has " + backedUp
                    + " rows; replaying from the restore point");
        };
        client.recover(POINT, List.of(QUEUE), Map.of("parallel", true), restore, TIMEOUT);
        client.awaitDrained(QUEUE, TIMEOUT);

        counts.add(
                "redone after the restore", client.statistic(QUEUE, "replayedAckedMsgCount"), EVENTS - backedUp.get());
        counts.add("rows in the recovered table", table.rows(), EVENTS);
        counts.add("different earthquakes among them", table.distinctEvents(), EVENTS);
        cleanUp();
    }

    private void cleanUp() {
        management.undeploy(APPLICATION);
        client.configure("DELETE", "restorePoints/" + POINT, Map.of());
        client.deleteQueue(QUEUE);
        table.remove();
    }
}
