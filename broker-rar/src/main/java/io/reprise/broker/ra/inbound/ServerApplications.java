package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.ApplicationServer;
import io.reprise.broker.model.spi.management.DeployedApplication;
import io.reprise.broker.ra.environment.BooleanProperty;
import io.reprise.broker.ra.server.ConfiguredPools;
import io.reprise.broker.ra.server.ServerDeployment;
import io.reprise.broker.ra.server.ServerServices;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Tells a recovery which beans each of this server's applications has, and redeploys an application for it. Thread-safe. */
public final class ServerApplications implements ApplicationServer {
    public static final BooleanProperty REDEPLOY = new BooleanProperty("reprise.redeployOnRecovery", true);

    private static final System.Logger LOG = SafeLogger.of(ServerApplications.class);

    private final Activations activations;
    private final Executor executor;

    /** The latest attempt for each deployed application, by its name. */
    private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

    /** @param failure completes with an empty text if the redeployment succeeds */
    private record Attempt(String startId, CompletableFuture<String> failure) {}

    private ServerApplications(Activations activations, Executor executor) {
        this.activations = activations;
        this.executor = executor;
    }

    public static void register(BrokerSpi broker, Executor executor) {
        if (ServerServices.isInServer()) {
            ApplicationServer.Registry.of(broker)
                    .register(new ServerApplications(broker.shared(Activations.class, Activations::new), executor));
        }
    }

    @Override
    public List<DeployedApplication> applications() {
        return ServerDeployment.all().stream().map(this::describe).toList();
    }

    private DeployedApplication describe(ServerDeployment deployment) {
        Optional<String> startId = deployment.startId();
        Optional<Attempt> attempt = Optional.ofNullable(attempts.get(deployment.name()));
        boolean isRedeploying =
                attempt.filter(latest -> !latest.failure().isDone()).isPresent();
        boolean running = !isRedeploying && startId.isPresent() && deployment.isRunning();
        String failure = attempt.filter(latest -> !running || startId.equals(Optional.of(latest.startId())))
                .map(latest -> latest.failure().getNow(""))
                .orElse("");
        return new DeployedApplication(
                deployment.name(),
                startId.orElse(""),
                running,
                REDEPLOY.read() ? failure : REDEPLOY.name() + " is false",
                running ? beansOf(deployment) : List.of());
    }

    private List<DeployedApplication.Bean> beansOf(ServerDeployment deployment) {
        List<DeployedApplication.Bean> active = activations.ofType(EndpointActivation.class).stream()
                .filter(activation -> deployment.hasModule(activation.module()))
                .map(activation -> describeBean(activation.profile(), deployment))
                .toList();
        Stream<DeployedApplication.Bean> others = deployment
                .beanClasses()
                .filter(name ->
                        active.stream().noneMatch(bean -> bean.className().equals(name)))
                .map(DeployedApplication.Bean::withoutEndpoint);
        return Stream.concat(active.stream(), others).toList();
    }

    private static DeployedApplication.Bean describeBean(BeanProfile bean, ServerDeployment deployment) {
        ResolvedDestination source = bean.destination();
        return new DeployedApplication.Bean(
                bean.className(),
                source.vpnName(),
                source.kind(),
                source.source() == ResolvedDestination.Source.ENDPOINT ? source.endpointName() : "",
                bean.resources()
                        .distinct()
                        .flatMap(name -> dataSource(name, deployment).stream())
                        .toList());
    }

    /** Leaves out the server's connection factories. Two applications can give the same private name to different datasources. */
    private static Optional<String> dataSource(String jndiName, ServerDeployment deployment) {
        return jndiName.matches("java:(app|module|comp)/.*")
                ? Optional.of(jndiName + " of " + deployment.name())
                : ConfiguredPools.named(jndiName).map(pool -> jndiName);
    }

    @Override
    public synchronized void restart(String startId) {
        if (!REDEPLOY.read()
                || attempts.values().stream()
                        .anyMatch(attempt -> attempt.startId().equals(startId))) {
            return;
        }
        List<ServerDeployment> deployments = ServerDeployment.all();
        attempts.keySet()
                .retainAll(deployments.stream().map(ServerDeployment::name).toList());
        deployments.stream()
                .filter(deployment -> deployment.startId().equals(Optional.of(startId)))
                .forEach(deployment -> attempts.put(
                        deployment.name(),
                        new Attempt(startId, CompletableFuture.supplyAsync(() -> redeploy(deployment), executor))));
    }

    /** The server's text can be long and can quote the application's data, so only the log gets it. */
    private static String redeploy(ServerDeployment deployment) {
        LOG.log(System.Logger.Level.INFO, "Redeploying {0}, because its database has been restored", deployment.name());
        try {
            deployment.redeploy();
            return "";
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot redeploy " + deployment.name(), e);
            return "the redeployment failed; see the server's log";
        }
    }
}
