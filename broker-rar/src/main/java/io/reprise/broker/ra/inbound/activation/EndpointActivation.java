package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.DeployedApplication;
import io.reprise.broker.model.spi.management.ManagedActivation;
import io.reprise.broker.model.spi.management.MessageTimes;
import io.reprise.broker.model.spi.management.TimedActivation;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.work.Uninterruptibly;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.inbound.ahead.UnconfirmedLimit;
import io.reprise.broker.ra.inbound.ahead.UnconfirmedLimit.ServerMemory;
import io.reprise.broker.ra.inbound.binding.EndpointBinding;
import io.reprise.broker.ra.inbound.destination.DestinationSplit;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination;
import io.reprise.broker.ra.inbound.session.BeanCalls;
import io.reprise.broker.ra.inbound.session.BoundBean;
import io.reprise.broker.ra.inbound.session.ContainerLogFilter;
import io.reprise.broker.ra.inbound.session.FlowContext;
import io.reprise.broker.ra.inbound.session.FlowDelivery;
import io.reprise.broker.ra.inbound.session.RunnerFactory;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.inbound.settlement.FlowCommits;
import io.reprise.broker.ra.inbound.settlement.InterruptedCommits;
import io.reprise.broker.ra.shared.SharedDataSource;
import io.reprise.broker.ra.xa.VpnAccess;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One activation of a message-driven bean. It waits for the engine and the endpoint, and keeps one flow bound while
 * both are available and it is not paused. Its {@link ActivationLifecycle} holds all state that changes.
 *
 * <p>Each {@code endpointActivation} creates a new instance, even if the container passes the same objects after a
 * suspend or stop-delivery [WILDFLY.md 11]. Thread-safe.
 */
public final class EndpointActivation implements Activation, ManagedActivation, TimedActivation {
    private static final Logger LOG = SafeLogger.of(EndpointActivation.class);

    private final String name;
    private final RunnerFactory runners;
    private final ActivationSettings settings;
    private final EndpointBinding endpoint;
    private final AdapterEnvironment environment;
    private final AdapterExecutor sessionThreads;
    private final ActivationCounters counters = new ActivationCounters();
    private final InterruptedCommits interruptedCommits = new InterruptedCommits();
    private final ActivationReports reports;
    private final ActivationLifecycle lifecycle;
    private final ActivationBinder binder;
    private final BeanCalls calls;

    /** The name must be unique among the adapter's activations. */
    public EndpointActivation(
            String name,
            RunnerFactory runners,
            EndpointBinding endpoint,
            ActivationSettings settings,
            AdapterEnvironment environment) {
        this.name = name;
        this.runners = runners;
        this.settings = settings;
        this.endpoint = endpoint;
        this.environment = environment;
        this.sessionThreads = environment.applicationThreads().forBean(name);
        this.reports = new ActivationReports(name, endpoint, environment.clock());
        this.lifecycle = new ActivationLifecycle(name, endpoint, settings.setup(), reports, environment, this::bind);
        this.binder = new ActivationBinder(
                lifecycle, reports, endpoint, runners.sharedDataSource(), environment.engine(), new BeanSessions());
        this.calls = new BeanCalls(
                name,
                environment.clock(),
                failed -> lifecycle
                        .latest()
                        .filter(flow -> flow.pause().isInOutage(failed))
                        .isPresent());
    }

    @Override
    public void start() {
        endpoint.whenLoginWithdrawn(cause -> environment.executor().execute(() -> {
            lifecycle.awaitBinding();
            lifecycle.unbind(String.valueOf(cause.getMessage()));
        }));
        runners.sharedDataSource().ifPresent(dataSource -> dataSource.start(lifecycle::unbind));
        environment
                .engine()
                .whenAvailable(shared -> lifecycle.engineFound(() -> {
                    ContainerLogFilter.SERVER.add(calls);
                    reports.open(shared, this);
                }));
    }

    /** Stops new deliveries, and waits up to {@code stopTimeout} for running ones. A second call does nothing. */
    @Override
    public void stop() {
        if (!lifecycle.stop()) {
            return;
        }
        lifecycle.latest().map(BoundFlow::delivery).ifPresent(this::stop);
        if (!awaitForeignBatches(settings.delivery().stopTimeout())) {
            LOG.log(Level.WARNING, name + " may still run in a recovery's batch after its stopTimeout");
        }
        ContainerLogFilter.SERVER.remove(calls);
        runners.sharedDataSource().ifPresent(SharedDataSource::stop);
        endpoint.close();
        DeployedApplication.Bean description = profile().describe();
        reports.close(shared -> shared.deactivatedBeans().add(module(), description));
        LOG.log(Level.INFO, "{0} is deactivated", name);
    }

    private void stop(FlowDelivery stopping) {
        stopping.stop();
        Duration timeout = settings.delivery().stopTimeout();
        if (!stopping.awaitStopped(timeout)) {
            LOG.log(
                    Level.WARNING,
                    name + " still runs " + stopping.running() + " deliveries after stopTimeout " + timeout
                            + "; each is settled when the bean returns");
        }
    }

    /** Another bean's session can call this one in a recovery. Returns false if such a batch outlasts the timeout. */
    public boolean awaitForeignBatches(Duration timeout) {
        return Uninterruptibly.awaitDone(calls.endOfForeignBatches(), timeout.toNanos());
    }

    @Override
    public void pause() {
        String reason = "by an administrator";
        if (lifecycle.pause(reason)) {
            reports.pausedOnRequest(reason);
        }
    }

    private void unbindAfterFailures(String cause, Duration interval) {
        String reason =
                cause + "; " + (interval.isZero() ? "an administrator must resume it" : "it resumes after " + interval);
        if (lifecycle.pauseIfBound(reason, interval)) {
            reports.pausedAfterFailures(reason);
        }
    }

    @Override
    public void resume() {
        lifecycle.latest().ifPresent(flow -> flow.pause().resume());
        lifecycle.refreshPause();
        lifecycle.resume();
    }

    @Override
    public void reconnect() {
        lifecycle.awaitBinding();
        lifecycle.unbind("reconnecting");
        resume();
        lifecycle.bindNow();
    }

    @Override
    public void check(ArtemisSnapshot artemis) {
        lifecycle.refreshStatus();
        if (endpoint.isGuessWrong()) {
            lifecycle.unbind("Its JNDI name is now bound to another destination");
        }
        reports.setAlarm(
                AlarmCode.DESTINATION_SPLIT,
                DestinationSplit.describe(endpoint.destination(), endpoint.otherBroker(), artemis));
    }

    @Override
    public ActivationView view(String displayName) {
        ResolvedDestination destination = endpoint.destination();
        lifecycle.refreshStatus();
        ActivationLifecycle.Snapshot now = lifecycle.snapshot();
        return new ActivationView(
                displayName,
                destination.vpnName(),
                destination.kind(),
                destination.displayName(),
                settings.delivery().maxSession(),
                now.pausedByEngine() ? calls.list().size() : now.sessions(),
                now.state(),
                now.reason(),
                now.since(),
                counters.delivered(),
                counters.failed());
    }

    @Override
    public List<Call> calls() {
        return calls.list();
    }

    @Override
    public Bean bean() {
        ResolvedDestination destination = endpoint.destination();
        return new Bean(
                destination.vpnName(), ActivationView.classNameOf(name), destination.kind(), destination.displayName());
    }

    @Override
    public MessageTimes messageTimes() {
        return calls.times();
    }

    /** Returns the server's name for the module that has the bean's class. */
    public String module() {
        return runners.module();
    }

    public BeanProfile profile() {
        return new BeanProfile(
                name,
                endpoint.destination(),
                settings,
                runners.sharedDataSource().map(SharedDataSource::settings),
                runners.sharedDataSource().map(SharedDataSource::resourceName).orElse(""),
                calls.usedResources(),
                runners.unknownToBean(settings.pause().namedExceptions()),
                runners.commitTimes().mostlyWaiting(),
                runners.isTransacted());
    }

    /** Returns how the bean writes a durable subscription; empty unless it has that name, topic and selector. */
    public Optional<SubscriberText> subscriberText(String vpnName, EndpointView subscription) {
        boolean matches = endpoint.destination().isSubscription(vpnName, subscription)
                && settings.flow().selector().equals(subscription.settings().selector());
        return matches ? Optional.of(settings.flow().text()) : Optional.empty();
    }

    private void bind() {
        binder.bind();
    }

    private final class BeanSessions implements ActivationBinder.Sessions {
        @Override
        public BoundFlow bind(BrokerSpi broker) {
            ConsumerFlow flow = endpoint.bind(broker);
            calls.boundTo(endpoint.destination().displayName());
            FlowPause pause = new FlowPause(
                    flow,
                    settings.pausePolicy(name),
                    new Outages(settings.pause().outageExceptions(), runners.sharedDataSource()),
                    settings.pause().rejectExceptions(),
                    counters,
                    EndpointActivation.this::unbindAfterFailures);
            return new BoundFlow(
                    new FlowDelivery(flow, settings.delivery().maxSession(), sessionThreads, lifecycle::sessionClosed),
                    pause,
                    runners.boundTo(flow, endpoint.deserialization(), calls, pause),
                    broker.coordination().isPresent());
        }

        @Override
        public void start(BoundFlow flow, @Nullable BoundFlow previous) {
            LOG.log(
                    Level.INFO,
                    "{0} consumes from {1} with {2} sessions",
                    name,
                    endpoint.destination(),
                    settings.delivery().maxSession());
            lifecycle.refreshStatus();
            flow.pause().enableProbes(lifecycle::refreshPause);
            EngineAccess engine = environment.engine();
            VpnAccess vpn = engine.vpn(endpoint.destination().vpnName());
            Activations all = engine.sharedState().activations();
            FlowContext context = new FlowContext(
                    vpn,
                    flow.bean(),
                    new FlowCommits(vpn, endpoint::ordersGroups, interruptedCommits),
                    new UnconfirmedLimit(
                            maxUnconfirmedMessages(), engine.broker().shared(ServerMemory.class, ServerMemory::new)),
                    () -> partners(all));
            flow.delivery()
                    .start(
                            previous == null ? null : previous.delivery(),
                            vpn.vpn(),
                            (receiver, seat) -> runners.create(receiver, seat, context));
        }

        /** A last attempt waits for its commit [ADR 57], and with a limit of 1 every attempt is the last. */
        private int maxUnconfirmedMessages() {
            return endpoint.allowsOneAttempt() ? 0 : settings.delivery().maxUnconfirmed(runners.isTransacted());
        }

        private List<BoundBean> partners(Activations all) {
            return all.ofType(EndpointActivation.class).stream()
                    .filter(other -> runners.canShareTransactionWith(other.runners))
                    .flatMap(other -> other.lifecycle.latest().map(BoundFlow::bean).stream())
                    .toList();
        }
    }
}
