package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.feature.NodeApplications;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.replay.point.ApplicationAccess;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.management.ApplicationServer;
import io.reprise.broker.model.spi.management.DeployedApplication;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The stop of a recovery's applications before the restore, and their start after it. It is stored with the recovery.
 *
 * <p>An application that keeps running remembers the lost tables. If it holds a counter of 65 that the restore has set back to 45, or saves
 * that counter when it stops, redoing 20 messages gives 85. So:
 *
 * <ol>
 *   <li>{@link #begin} notes which applications run when delivery stops, each by its start id. They are now stale.
 *   <li>{@link #advanceStop} asks every node to stop the recovery's applications. The restore waits for that.
 *   <li>{@link #restored} notes those applications again, because one that started during the restore is stale too.
 *   <li>{@link #advanceStart} asks every node to start them anew. The redo delivers nothing while one is stale or has yet to start.
 * </ol>
 *
 * <p>A point without applications restarts nothing. {@link ApplicationRisks} then reports those that are stale.
 *
 * @param applications those to stop and start
 * @param obstacle what the restore or the redo waits for; empty if it does not wait
 * @param vpnOnly whether the stop was requested with roles for this VPN only
 */
record FreshStart(List<String> applications, List<String> staleIds, String obstacle, boolean vpnOnly) {
    static final FreshStart NONE = new FreshStart(List.of(), List.of(), "");

    FreshStart(List<String> applications, List<String> staleIds, String obstacle) {
        this(applications, staleIds, obstacle, false);
    }

    static FreshStart begin(List<String> applications, ApplicationAccess access) {
        FreshStart noted = new FreshStart(applications, startIds(access.nodes().all()), "");
        return applications.isEmpty()
                ? noted
                : noted.waitingFor("Waiting for the application to stop.").withVpnOnly(access.isVpnOnly());
    }

    /** Blocks on the other nodes, but not until an application has stopped. */
    FreshStart advanceStop(VpnEpoch epoch, long recoveryId) {
        ApplicationAccess access = new ApplicationAccess(epoch, vpnOnly);
        if (!access.controls(applications)) {
            return waitingFor("The roles with which the recovery began do not cover the application now.");
        }
        NodeApplications.Answers nodes = access.nodes();
        if (nodes.silentNodes().isEmpty()) {
            nodes = epoch.applications(new NodeApplications.Request(
                    startIds(nodes.all().filter(this::restarts)),
                    new ApplicationServer.Hold(epoch.core().store().vpn(), recoveryId)));
        }
        return waitingFor(nodes, application -> !application.stopped() && !application.manual(), Step.STOP);
    }

    /** @param due the applications to restart, which can have changed since the beginning */
    FreshStart restored(List<String> due, NodeApplications.Answers nodes) {
        if (due.isEmpty()) {
            return this;
        }
        List<String> stale = startIds(nodes.requireAll()
                .all()
                .filter(application -> due.contains(application.name()) || isStale(application)));
        return new FreshStart(
                due, stale, "Waiting for the restart of the application.", vpnOnly && applications.containsAll(due));
    }

    /** Blocks on the other nodes, but not until an application has started. */
    FreshStart advanceStart(VpnEpoch epoch) {
        NodeApplications.Answers seen = epoch.applications(NodeApplications.Request.LIST);
        List<String> due = startIds(seen.all().filter(this::restarts).filter(this::isStale));
        NodeApplications.Answers nodes =
                due.isEmpty() ? seen : epoch.applications(NodeApplications.Request.restart(due));
        return waitingFor(nodes, application -> isStale(application) || !application.running(), Step.START);
    }

    private FreshStart waitingFor(NodeApplications.Answers nodes, Predicate<DeployedApplication> awaited, Step step) {
        List<String> obstacles = new ArrayList<>();
        nodes.silentNodes().forEach(node -> obstacles.add("Waiting for " + node + " to list its applications."));
        nodes.byNode()
                .forEach((node, deployed) -> deployed.stream()
                        .filter(awaited.and(this::restarts))
                        .forEach(application -> obstacles.add(step.describeWait(application, node))));
        return waitingFor(String.join(" ", obstacles));
    }

    FreshStart waitingFor(String next) {
        return new FreshStart(applications, staleIds, next, vpnOnly);
    }

    FreshStart withVpnOnly(boolean limited) {
        return new FreshStart(applications, staleIds, obstacle, limited);
    }

    private record Step(String verb, String byHand) {
        static final Step STOP = new Step("stop", "Undeploy");
        static final Step START = new Step("start", "Restart");

        String describeWait(DeployedApplication application, String node) {
            return application.restartProblem().isEmpty()
                    ? "Waiting for " + application.name() + " to " + verb + " on " + node + "."
                    : byHand + " " + application.name() + " on " + node + ". The broker cannot, because "
                            + application.restartProblem() + ".";
        }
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
