package io.reprise.broker.ra.inbound.application;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.ApplicationServer;
import io.reprise.broker.model.spi.management.DeployedApplication;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.BooleanProperty;
import io.reprise.broker.ra.inbound.application.StoppedApplications.Entry;
import io.reprise.broker.ra.server.DeactivatedBeans;
import io.reprise.broker.ra.server.DeploymentControl;
import io.reprise.broker.ra.server.ServerController;
import io.reprise.broker.ra.server.ServerDeployment;
import io.reprise.broker.ra.server.ServerServices;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists this server's applications for a recovery, and stops and starts them. An application is entered in {@link StoppedApplications}
 * before it stops, and removed when it is seen running or its deployment is gone. Thread-safe. A change begins under the monitor, and runs
 * outside it.
 */
public final class ServerApplications implements ApplicationServer {
    public static final BooleanProperty REDEPLOY = new BooleanProperty("reprise.redeployOnRecovery", true);

    private static final System.Logger LOG = SafeLogger.of(ServerApplications.class);

    private final DeployedBeans beans;
    private final StoppedApplications stopped;
    private final Executor executor;

    /** The latest attempt for each application, by its name. */
    private final Map<String, Attempt> attempts = new HashMap<>();

    /**
     * @param stopFor null for a start
     * @param failure completes with an empty text if the attempt succeeds
     */
    private record Attempt(
            DeployedApplication before, @Nullable Hold stopFor, CompletableFuture<String> failure) {

        boolean isStartOf(String startId) {
            return stopFor == null && before.startId().equals(startId);
        }

        /** WildFly undoes a failed stop with a start, which gives the application a new id. */
        boolean isFailedStopFor(Hold hold) {
            return hold.equals(stopFor) && !failure.getNow("").isEmpty();
        }
    }

    private ServerApplications(BrokerSpi broker, Executor executor) {
        this.beans = new DeployedBeans(
                broker.shared(Activations.class, Activations::new),
                broker.shared(DeactivatedBeans.class, DeactivatedBeans::new));
        this.stopped = new StoppedApplications(
                Path.of(System.getProperty("jboss.server.data.dir"), "reprise-stopped-applications"),
                broker.shared(Alarms.class, Alarms::new),
                InstantSource.system());
        this.executor = executor;
        stopped.load();
    }

    public static void register(BrokerSpi broker, Executor executor) {
        if (ServerServices.isInServer()) {
            ApplicationServer.Registry.of(broker)
                    .register(broker.shared(ServerApplications.class, () -> new ServerApplications(broker, executor)));
        }
    }

    @Override
    public synchronized List<DeployedApplication> applications() {
        // Changes come first, because what the server says during one is out of date at its end.
        Map<String, DeployedApplication> found = new TreeMap<>();
        attempts.values().stream()
                .filter(attempt -> !attempt.failure().isDone())
                .map(Attempt::before)
                .forEach(before -> found.put(
                        before.name(),
                        new DeployedApplication(
                                before.name(), before.startId(), false, "", before.beans(), false, false)));
        ServerDeployment.all()
                .forEach(deployment -> found.computeIfAbsent(deployment.name(), name -> describe(deployment)));
        for (Entry entry : stopped.byName().values()) {
            DeployedApplication enabled = found.get(entry.name());
            if (enabled == null && DeploymentControl.exists(entry.name())) {
                found.put(entry.name(), describe(entry));
            } else if (enabled == null || enabled.running()) {
                stopped.remove(entry);
            }
        }
        attempts.keySet().retainAll(found.keySet());
        return List.copyOf(found.values());
    }

    private DeployedApplication describe(ServerDeployment deployment) {
        String name = deployment.name();
        String startId = deployment.startId().orElse("");
        boolean running = !startId.isEmpty() && deployment.isRunning();
        return new DeployedApplication(
                name,
                startId,
                running,
                problem(latest(name)
                        .filter(attempt -> !running || attempt.stopFor() != null || attempt.isStartOf(startId))),
                running ? beans.of(deployment) : entry(name).map(Entry::beans).orElse(List.of()),
                false,
                !REDEPLOY.read());
    }

    private DeployedApplication describe(Entry entry) {
        return new DeployedApplication(
                entry.name(),
                entry.startId(),
                false,
                problem(latest(entry.name())),
                entry.beans(),
                true,
                !REDEPLOY.read());
    }

    private static String problem(Optional<Attempt> attempt) {
        return REDEPLOY.read()
                ? attempt.map(last -> last.failure().getNow("")).orElse("")
                : REDEPLOY.name() + " is false";
    }

    @Override
    public synchronized void stop(List<String> startIds, Hold hold) {
        List<DeployedApplication> due = new ArrayList<>();
        for (DeployedApplication application : changeable(startIds, attempt -> attempt.isFailedStopFor(hold))) {
            if (!application.stopped()) {
                due.add(application);
            } else if (!holdOf(application).equals(hold)) {
                enterStopped(application, hold);
                attempts.remove(application.name());
            }
        }
        begin(due, hold, () -> undeploy(due, hold));
    }

    @Override
    public synchronized void restart(List<String> startIds) {
        List<DeployedApplication> due =
                changeable(startIds, attempt -> startIds.stream().anyMatch(attempt::isStartOf));
        begin(due, null, () -> deploy(due));
    }

    @Override
    public Set<Hold> holds() {
        if (stopped.byName().isEmpty() || ServerController.isBooting()) {
            return Set.of();
        }
        return applications().stream()
                .filter(DeployedApplication::stopped)
                .flatMap(application -> entry(application.name()).stream())
                .map(Entry::hold)
                .collect(Collectors.toSet());
    }

    @Override
    public synchronized void release(Hold hold) {
        restart(stopped.byName().values().stream()
                .filter(entry -> entry.hold().equals(hold))
                .map(Entry::startId)
                .toList());
    }

    /** Leaves out the applications that are changing, and those for which the change has been tried. */
    private List<DeployedApplication> changeable(List<String> startIds, Predicate<Attempt> tried) {
        Map<String, Attempt> excluded = new HashMap<>(attempts);
        excluded.values().removeIf(attempt -> attempt.failure().isDone() && !tried.test(attempt));
        return applications().stream()
                .filter(application -> startIds.contains(application.startId())
                        && !application.manual()
                        && !excluded.containsKey(application.name()))
                .toList();
    }

    private void begin(List<DeployedApplication> due, @Nullable Hold stopFor, Runnable change) {
        if (due.isEmpty()) {
            return;
        }
        // The server's text can be long and can quote the application's data, so only the log gets it.
        CompletableFuture<String> failure = CompletableFuture.runAsync(change, executor)
                .thenApply(done -> "")
                .exceptionally(e -> {
                    LOG.log(
                            System.Logger.Level.WARNING,
                            "Cannot " + (stopFor == null ? "start " : "stop ") + names(due),
                            e);
                    return "the " + (stopFor == null ? "redeployment" : "undeployment")
                            + " failed; see the server's log";
                });
        due.forEach(application -> attempts.put(application.name(), new Attempt(application, stopFor, failure)));
    }

    private void undeploy(List<DeployedApplication> due, Hold hold) {
        LOG.log(
                System.Logger.Level.INFO,
                "Stopping {0} for the recovery of a database; start ids: {1}",
                names(due),
                due.stream().map(DeployedApplication::startId).toList());
        due.forEach(application -> enterStopped(application, hold));
        DeploymentControl.stop(names(due));
    }

    private void deploy(List<DeployedApplication> due) {
        LOG.log(System.Logger.Level.INFO, "Starting {0} again", names(due));
        try {
            DeploymentControl.start(names(due));
        } catch (RuntimeException e) {
            due.forEach(application ->
                    enter(application, holdOf(application), "It has failed to start; see the server's log."));
            throw e;
        }
    }

    private void enterStopped(DeployedApplication application, Hold hold) {
        enter(application, hold, "Recovery " + hold.recoveryId() + " has stopped it.");
    }

    private void enter(DeployedApplication application, Hold hold, String alarmDetail) {
        stopped.put(new Entry(application.name(), application.startId(), hold, application.beans()), alarmDetail);
    }

    /** No recovery holds an application that was only redeployed. Its alarm goes to the VPN of its beans. */
    private Hold holdOf(DeployedApplication application) {
        String vpnName = application.beans().stream()
                .map(DeployedApplication.Bean::vpnName)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse(Broker.DEFAULT_VPN);
        return entry(application.name()).map(Entry::hold).orElse(new Hold(vpnName, 0));
    }

    private Optional<Entry> entry(String name) {
        return Optional.ofNullable(stopped.byName().get(name));
    }

    private Optional<Attempt> latest(String name) {
        return Optional.ofNullable(attempts.get(name));
    }

    private static List<String> names(List<DeployedApplication> applications) {
        return applications.stream().map(DeployedApplication::name).toList();
    }
}
