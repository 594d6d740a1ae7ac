package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.management.DeployedApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The restart of a recovery's applications between the restore and the redo. It is stored with the recovery.
 *
 * <p>An application that keeps running remembers the lost tables. If its cache holds a counter of 65 that the restore has set back to 45,
 * redoing 20 messages gives 85. So:
 *
 * <ol>
 *   <li>{@link #begin} notes which applications run when delivery stops, each by its start id. They are now stale.
 *   <li>{@link #restored} notes the point's applications again, because one that started during the restore is stale too.
 *   <li>{@link #advance} asks every node to redeploy those. The redo delivers nothing while one is stale or has yet to start.
 * </ol>
 *
 * <p>A point without applications restarts nothing. {@link ApplicationRisks} then reports those that are stale.
 *
 * @param applications those to restart
 * @param obstacle what the redo waits for; empty if it does not wait
 */
@SinceLevel(4)
record FreshStart(List<String> applications, List<String> staleIds, String obstacle) {
    static final FreshStart NONE = new FreshStart(List.of(), List.of(), "");

    static FreshStart begin(List<String> applications, NodeApplications.Answers nodes) {
        return new FreshStart(applications, startIds(nodes.all()), "");
    }

    /** @param due the applications to restart, which can have changed since the beginning */
    FreshStart restored(List<String> due, NodeApplications.Answers nodes) {
        if (due.isEmpty()) {
            return this;
        }
        List<String> stale = startIds(nodes.requireAll()
                .all()
                .filter(application -> due.contains(application.name()) || isStale(application)));
        return new FreshStart(due, stale, "Waiting for the restart of the application.");
    }

    /** Blocks on the other nodes, but not until an application has started. */
    FreshStart advance(VpnEpoch epoch) {
        NodeApplications.Answers seen = epoch.applications(List.of());
        List<String> due = startIds(seen.all().filter(this::restarts).filter(this::isStale));
        NodeApplications.Answers nodes = due.isEmpty() ? seen : epoch.applications(due);
        List<String> obstacles = new ArrayList<>();
        nodes.silentNodes().forEach(node -> obstacles.add("Waiting for " + node + " to list its applications."));
        nodes.byNode()
                .forEach((node, deployed) -> deployed.stream()
                        .filter(application ->
                                restarts(application) && (isStale(application) || !application.running()))
                        .forEach(application -> obstacles.add(describeWait(application, node))));
        return waitingFor(String.join(" ", obstacles));
    }

    FreshStart waitingFor(String next) {
        return new FreshStart(applications, staleIds, next);
    }

    private static String describeWait(DeployedApplication application, String node) {
        return application.restartProblem().isEmpty()
                ? "Waiting for " + application.name() + " to start on " + node + "."
                : "Restart " + application.name() + " on " + node + ". The broker cannot, because "
                        + application.restartProblem() + ".";
    }

    boolean isPending() {
        return !obstacle.isEmpty();
    }

    boolean restarts(DeployedApplication application) {
        return applications.contains(application.name());
    }

    boolean isStale(DeployedApplication application) {
        return staleIds.contains(application.startId());
    }

    private static List<String> startIds(Stream<DeployedApplication> applications) {
        return applications
                .map(DeployedApplication::startId)
                .filter(id -> !id.isEmpty())
                .toList();
    }

    void write(WireWriter out) {
        StoredPoint.writeAll(out, applications, out::writeString);
        StoredPoint.writeAll(out, staleIds, out::writeString);
        out.writeString(obstacle);
    }

    static FreshStart read(WireReader in) {
        return new FreshStart(
                StoredPoint.readAll(in, in::readString), StoredPoint.readAll(in, in::readString), in.readString());
    }
}
