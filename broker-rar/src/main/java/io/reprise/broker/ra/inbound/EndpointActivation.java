package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.EventCode;
import io.reprise.broker.model.spi.management.ManagedActivation;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.vpn.Coordination;
import io.reprise.broker.model.work.Uninterruptibly;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.AdapterExecutor;
import io.reprise.broker.ra.environment.AdapterHealth;
import io.reprise.broker.ra.environment.SharedAdapterState;
import io.reprise.broker.ra.shared.SharedDataSource;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One activation of a message-driven bean. It waits for the engine and the endpoint, and keeps one flow bound while
 * both are available and it is not paused.
 *
 * <p>Each {@code endpointActivation} creates a new instance, even if the container passes the same objects after a
 * suspend or stop-delivery [WILDFLY.md 11]. Thread-safe.
 */
public final class EndpointActivation implements Activation, ManagedActivation {
    private static final Logger LOG = SafeLogger.of(EndpointActivation.class);
    private static final Set<AlarmCode> ALARMS =
            EnumSet.of(AlarmCode.ACTIVATION_PAUSED, AlarmCode.ACTIVATION_UNBOUND, AlarmCode.ACTIVATION_INVALID);

    private final String name;
    private final PresenterFactory presenters;
    private final ActivationSettings settings;
    private final EndpointBinding endpoint;
    private final AdapterEnvironment environment;
    private final AdapterExecutor sessionThreads;
    private final ActivationStatus status;
    private final ActivationCounters counters = new ActivationCounters();
    private final BeanCalls calls;
    private final StartupGrace grace = new StartupGrace();
    private boolean bindInProgress;
    private volatile boolean clustered;
    private volatile boolean awaitsDataSource;
    private volatile boolean namesCollide;
    private int attempts;
    private int pauseCount;
    private volatile @Nullable SharedAdapterState sharedState;
    private String registeredName = "";
    private @Nullable FlowDelivery delivery;
    private volatile Optional<FlowPause> flowPause = Optional.empty();
    private volatile Optional<BoundBean> bound = Optional.empty();

    /** The engine's pause as last reported. The flow stays bound during it, so the {@link #status} does not change. */
    private Optional<ConsumerPause> reportedPause = Optional.empty();

    /** The last flow that ended. After a failover, some of its deliveries may still be running. */
    private volatile @Nullable FlowDelivery previous;

    /** The next attempt to bind, or the end of a pause. */
    private AdapterExecutor.@Nullable ScheduledTask scheduledTask;

    /** The name must be unique among the adapter's activations. */
    EndpointActivation(
            String name,
            PresenterFactory presenters,
            EndpointBinding endpoint,
            ActivationSettings settings,
            AdapterEnvironment environment) {
        this.name = name;
        this.presenters = presenters;
        this.settings = settings;
        this.endpoint = endpoint;
        this.environment = environment;
        this.sessionThreads = environment.applicationThreads().forBean(name);
        this.status = new ActivationStatus(name, environment.clock());
        this.calls = new BeanCalls(
                name,
                environment.clock(),
                failed -> flowPause.filter(pause -> pause.isInOutage(failed)).isPresent());
    }

    @Override
    public void start() {
        presenters.sharedDataSource().ifPresent(dataSource -> dataSource.start(this::rebind));
        environment.engine().whenAvailable(shared -> {
            synchronized (this) {
                if (status.is(ActivationState.STOPPED)) {
                    return;
                }
                sharedState = shared;
                ContainerLogFilter.SERVER.add(calls);
                registeredName = shared.activations().register(name, this);
                if (!endpoint.destination().subscriptions().isEmpty()) {
                    shared.pendingSubscriptions().add(this, name);
                }
            }
            shared.health().activated();
            environment.executor().execute(this::bind);
        });
    }

    /** Stops new deliveries, and waits up to {@code stopTimeout} for running ones. A second call does nothing. */
    @Override
    public void stop() {
        FlowDelivery stopping;
        SharedAdapterState shared;
        synchronized (this) {
            awaitBinding();
            if (!status.transitionTo(ActivationState.STOPPED, "deactivated")) {
                return;
            }
            stopping = delivery == null && previous != null && previous.running() > 0 ? previous : delivery;
            shared = sharedState;
            cancelScheduledTask();
        }
        if (stopping != null) {
            stop(stopping);
        }
        if (!awaitForeignBatches(settings.delivery().stopTimeout())) {
            LOG.log(Level.WARNING, name + " may still run in a recovery's batch after its stopTimeout");
        }
        ContainerLogFilter.SERVER.remove(calls);
        presenters.sharedDataSource().ifPresent(SharedDataSource::stop);
        endpoint.close();
        if (shared != null) {
            shared.pendingSubscriptions().remove(this);
            shared.deactivatedBeans().add(module(), DeployedBeans.describe(profile()));
            shared.activations().unregister(registeredName);
            clearAlarms();
            clearAlarm(AlarmCode.DESTINATION_SPLIT);
            clearAlarm(AlarmCode.DESTINATION_SHORTENED);
            shared.health().deactivated(name);
        }
        LOG.log(Level.INFO, "{0} is deactivated", name);
    }

    /** Returns the server's name for the module that has the bean's class. */
    String module() {
        return presenters.module();
    }

    BeanProfile profile() {
        return new BeanProfile(
                name,
                endpoint.destination(),
                settings,
                presenters.sharedDataSource().map(SharedDataSource::settings),
                presenters
                        .sharedDataSource()
                        .map(SharedDataSource::resourceName)
                        .orElse(""),
                calls.usedResources(),
                presenters.unknownToBean(settings.pause().namedExceptions()));
    }

    /** Another bean's session can call this one in a recovery. Returns false if such a batch outlasts the timeout. */
    boolean awaitForeignBatches(Duration timeout) {
        return Uninterruptibly.awaitDone(calls.endOfForeignBatches(), timeout.toNanos());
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

    @Override
    public void pause() {
        String reason = "by an administrator";
        if (pause(EnumSet.complementOf(EnumSet.of(ActivationState.STOPPED)), reason, Duration.ZERO)) {
            requireSharedState().pendingSubscriptions().remove(this);
            health().reportPaused(name, reason);
            reportPaused(reason);
            clearAlarms();
        }
    }

    private synchronized void refreshPause() {
        Optional<ConsumerPause> before = reportedPause;
        reportedPause = status.isBound() ? flowPause.flatMap(FlowPause::current) : Optional.empty();
        reportedPause.map(ConsumerPause::describe).ifPresent(reason -> {
            health().reportWaiting(name, vpn(), "paused: " + reason);
            raiseAlarm(AlarmCode.ACTIVATION_PAUSED, reason);
            if (before.isEmpty()) {
                reportPaused(reason);
            }
        });
        if (before.isPresent() && reportedPause.isEmpty() && status.isBound()) {
            health().reportHealthy(name);
            reportResumed();
        }
    }

    private void unbindAfterFailures(String cause, Duration interval) {
        String reason =
                cause + "; " + (interval.isZero() ? "an administrator must resume it" : "it resumes after " + interval);
        if (pause(EnumSet.of(ActivationState.RUNNING, ActivationState.STANDBY), reason, interval)) {
            health().reportWaiting(name, vpn(), "paused: " + reason);
            reportPaused(reason);
            raiseAlarm(AlarmCode.ACTIVATION_PAUSED, reason);
        }
    }

    private void clearAlarms() {
        ALARMS.forEach(this::clearAlarm);
    }

    private void raiseAlarm(AlarmCode code, String detail) {
        requireSharedState()
                .alarms()
                .raise(code, vpn(), name, detail, environment.clock().instant());
    }

    private void clearAlarm(AlarmCode code) {
        requireSharedState()
                .alarms()
                .clear(code, vpn(), name, environment.clock().instant());
    }

    /** Reports through the health check and an alarm that the activation cannot consume. */
    private void reportUnbound(String reason) {
        health().reportUnbound(name, vpn(), reason, false);
        raiseAlarm(AlarmCode.ACTIVATION_UNBOUND, reason);
    }

    private void reportPaused(String reason) {
        requireSharedState().events().record(EventCode.ACTIVATION_PAUSED, vpn(), 1, name + " paused: " + reason);
    }

    private void reportResumed() {
        clearAlarms();
        requireSharedState().events().record(EventCode.ACTIVATION_RESUMED, vpn(), 1, name + " resumed");
    }

    private String vpn() {
        return endpoint.destination().vpnName();
    }

    /** Pauses if the state is one of {@code from}, and resumes after the interval unless it is zero. */
    private boolean pause(Set<ActivationState> from, String reason, Duration interval) {
        FlowDelivery stopping;
        synchronized (this) {
            awaitBinding();
            if (!from.contains(status.state()) || !status.transitionTo(ActivationState.PAUSED, reason)) {
                return false;
            }
            cancelScheduledTask();
            int pauseNumber = ++pauseCount;
            if (!interval.isZero()) {
                scheduledTask = environment.executor().schedule(interval, () -> resume(pauseNumber));
            }
            stopping = delivery;
        }
        if (stopping != null) {
            stopping.stop();
        }
        return true;
    }

    @Override
    public void resume() {
        flowPause.ifPresent(FlowPause::resume);
        refreshPause();
        int current;
        synchronized (this) {
            current = pauseCount;
        }
        resume(current);
    }

    private void resume(int pauseNumber) {
        boolean wasPaused;
        boolean bindsNow;
        synchronized (this) {
            boolean idle = status.is(ActivationState.PAUSED) || status.is(ActivationState.GIVEN_UP);
            if (pauseNumber != pauseCount || !idle) {
                return;
            }
            wasPaused = status.is(ActivationState.PAUSED);
            status.transitionTo(ActivationState.WAITING, "resumed");
            cancelScheduledTask();
            attempts = 0;
            bindsNow = delivery == null; // otherwise it binds after the running deliveries, so that maxSession holds
        }
        if (wasPaused) {
            reportResumed();
        }
        if (bindsNow) {
            environment.executor().execute(this::bind);
        }
    }

    /** Returns how the bean writes a durable subscription; empty unless it has that name, topic and selector. */
    public Optional<SubscriberText> subscriberText(String vpnName, EndpointView subscription) {
        boolean matches = endpoint.destination().isSubscription(vpnName, subscription)
                && settings.flow().selector().equals(subscription.settings().selector());
        return matches ? Optional.of(settings.flow().text()) : Optional.empty();
    }

    @Override
    public ActivationView view(String displayName) {
        ResolvedDestination destination = endpoint.destination();
        refreshStatus();
        synchronized (this) {
            refreshPause();
            int openSessions = delivery == null ? 0 : delivery.running();
            return new ActivationView(
                    displayName,
                    destination.vpnName(),
                    destination.kind(),
                    destination.displayName(),
                    settings.delivery().maxSession(),
                    reportedPause.isPresent() ? calls.list().size() : openSessions,
                    reportedPause.isPresent() ? ActivationState.PAUSED : status.state(),
                    reportedPause.map(ConsumerPause::describe).orElse(status.reason()),
                    reportedPause
                            .map(pause -> Instant.ofEpochMilli(pause.sinceMillis()))
                            .orElse(status.since()),
                    counters.delivered(),
                    counters.failed());
        }
    }

    @Override
    public List<Call> calls() {
        return calls.list();
    }

    private void bind() {
        synchronized (this) {
            if (!status.is(ActivationState.WAITING) || bindInProgress || delivery != null) {
                return;
            }
            bindInProgress = true;
            namesCollide = false;
            scheduledTask = null;
        }
        boolean starting = false;
        try {
            BrokerSpi broker = environment.engine().broker();
            starting = grace.shouldWait(broker, vpn()) || !bindIfOwned(broker);
            if (starting) {
                health().reportUnbound(name, vpn(), endpoint.destination() + ": the VPN is starting", false);
                return;
            }
        } catch (RuntimeException | Error e) {
            awaitsDataSource = false;
            onBindFailure(e instanceof RuntimeException failure ? failure : new IllegalStateException(e));
        } finally {
            synchronized (this) {
                bindInProgress = false;
                setAlarm(AlarmCode.DESTINATION_SHORTENED, endpoint.describeShortenedNames());
                if (starting || awaitsDataSource) {
                    scheduledTask = environment.executor().schedule(StartupGrace.POLL_INTERVAL, this::bind);
                }
                notifyAll();
            }
        }
        requireSharedState().pendingSubscriptions().remove(this);
    }

    /** Returns false while a cluster is replacing the VPN's owner. */
    private boolean bindIfOwned(BrokerSpi broker) {
        try {
            clustered = broker.coordination().isPresent();
            if (clustered) {
                broker.requireStarted(vpn()); // binding would hold a server thread until there is an owner
            }
            awaitsDataSource = mustAwaitDataSource(broker);
            if (!awaitsDataSource) {
                bind(broker);
            }
            grace.onBound();
            return true;
        } catch (BrokerException e) {
            if (grace.awaitsOwner(broker, e.code())) {
                return false;
            }
            throw e;
        }
    }

    /** Returns whether a required shared datasource has not passed its test. The endpoint is set up anyway, so that it collects messages. */
    private boolean mustAwaitDataSource(BrokerSpi broker) {
        Optional<SharedDataSource> awaited = presenters.sharedDataSource().filter(SharedDataSource::holdsUpDelivery);
        if (awaited.isPresent() && !awaitsDataSource) {
            endpoint.bind(broker).close();
        }
        awaited.flatMap(SharedDataSource::refusal).ifPresent(reason -> {
            synchronized (this) {
                status.updateReason(reason);
            }
            reportUnbound(reason);
        });
        return awaited.isPresent();
    }

    private void bind(BrokerSpi broker) {
        int sessions = settings.delivery().maxSession();
        ConsumerFlow flow = endpoint.bind(broker);
        FlowDelivery created = new FlowDelivery(flow, sessions, this::sessionClosed);
        Outages outages = new Outages(settings.pause().outageExceptions(), presenters.sharedDataSource());
        FlowPause pause = new FlowPause(
                flow,
                settings.pausePolicy(name),
                outages,
                settings.pause().rejectExceptions(),
                counters,
                this::unbindAfterFailures);
        BoundBean bean = presenters.boundTo(flow, calls, pause);
        FlowCommits commits = new FlowCommits(environment.engine().vpn(vpn()), endpoint::ordersGroups);
        synchronized (this) {
            delivery = created;
            attempts = 0;
            flowPause = Optional.of(pause);
            bound = Optional.of(bean);
            reportedPause = Optional.empty();
            status.transitionTo(ActivationState.RUNNING, "");
        }
        try {
            // Before the sessions start: one that ends at once reports a problem, which this must not overwrite.
            onBound();
            pause.enableProbes(this::refreshPause);
            created.start(
                    previous,
                    environment.engine().vpn(vpn()).vpn(),
                    receiver -> presenters.create(receiver, vpn(), bean, commits, this::partners),
                    sessionThreads);
        } catch (RuntimeException | Error e) {
            synchronized (this) {
                delivery = null;
                status.transitionTo(ActivationState.WAITING, String.valueOf(e.getMessage()));
            }
            flow.close();
            throw e;
        }
    }

    private List<BoundBean> partners() {
        return requireSharedState().activations().ofType(EndpointActivation.class).stream()
                .filter(other -> presenters.canShareTransactionWith(other.presenters))
                .flatMap(other -> other.bound.stream())
                .toList();
    }

    private void onBound() {
        health().reportHealthy(name);
        clearAlarms();
        LOG.log(
                Level.INFO,
                "{0} consumes from {1} with {2} sessions",
                name,
                endpoint.destination(),
                settings.delivery().maxSession());
        refreshStatus();
    }

    /** Asks the broker without taking the monitor, because the VPN's owner may be another node. */
    private void refreshStatus() {
        FlowDelivery current;
        synchronized (this) {
            current = delivery;
        }
        if (current != null) {
            String cause = current.isStandby() ? endpoint.standbyCause() : "";
            String leftovers = cause.isEmpty() ? endpoint.leftoverSubscriptions() : "";
            synchronized (this) {
                if (delivery == current) {
                    status.setStandby(cause);
                    if (status.is(ActivationState.RUNNING)) {
                        status.updateReason(leftovers);
                        reportCreationFailure();
                    }
                }
            }
        }
    }

    /** Requires the monitor. */
    private void reportCreationFailure() {
        String failure = calls.creationFailure();
        if (!failure.isEmpty()) {
            status.updateReason(failure);
            health().reportWaiting(name, vpn(), failure);
        } else if (reportedPause.isEmpty()
                && requireSharedState().alarms().isActive(AlarmCode.ACTIVATION_UNBOUND, vpn(), name)) {
            health().reportHealthy(name);
        }
        setAlarm(AlarmCode.ACTIVATION_UNBOUND, failure);
    }

    @Override
    public void check(ArtemisSnapshot artemis) {
        refreshStatus();
        if (endpoint.isGuessWrong()) {
            rebind("Its JNDI name is now bound to another destination");
            if (namesCollide) {
                resume();
            }
        }
        setAlarm(
                AlarmCode.DESTINATION_SPLIT,
                DestinationSplit.describe(endpoint.destination(), endpoint.otherBroker(), artemis));
    }

    @Override
    public void reconnect() {
        synchronized (this) {
            awaitBinding();
        }
        rebind("reconnecting");
        resume();
        synchronized (this) {
            if (status.is(ActivationState.WAITING) && !bindInProgress) {
                cancelScheduledTask();
                attempts = 0;
                environment.executor().execute(this::bind);
            }
        }
    }

    private void rebind(String reason) {
        FlowDelivery stopping;
        synchronized (this) {
            if (status.isBound()) {
                awaitBinding(); // its sessions may still be starting
            }
            stopping = delivery;
            if (stopping == null || !status.isBound()) {
                return;
            }
            status.transitionTo(ActivationState.WAITING, reason);
        }
        stopping.stop();
    }

    /** An empty detail clears the alarm. */
    private synchronized void setAlarm(AlarmCode code, String detail) {
        if (sharedState == null || status.is(ActivationState.STOPPED)) {
            return;
        }
        if (detail.isEmpty()) {
            clearAlarm(code);
        } else {
            raiseAlarm(code, detail);
        }
    }

    /** A retry cannot fix a rejected replay or a wrong password, and repeated failed logins lock the user out. After a collision, it would take over the other bean's messages. */
    private static boolean isPermanentFailure(RuntimeException e) {
        return e instanceof ReplayRefusedException
                || e instanceof ShortenedNames.CollisionException
                || e instanceof BrokerException refusal && refusal.code() == ErrorCode.UNAUTHORIZED;
    }

    /** Anything else, such as a missing or stopped queue, can end without a change to the bean. */
    private static boolean isMisconfigured(RuntimeException e) {
        return isPermanentFailure(e)
                || e instanceof BrokerException refusal
                        && (refusal.code() == ErrorCode.INVALID_PARAMETER || refusal.code() == ErrorCode.NOT_SUPPORTED);
    }

    private void onBindFailure(RuntimeException e) {
        String reason = endpoint.destination() + ": " + e.getMessage();
        synchronized (this) {
            attempts++;
            boolean willRetry = !isPermanentFailure(e) && settings.setup().allows(attempts);
            if (!reason.equals(status.reason())) {
                String nextStep =
                        willRetry ? "retrying every " + settings.setup().interval() : "gives up";
                LOG.log(Level.WARNING, name + " can't consume from " + reason + "; " + nextStep);
            }
            if (!status.is(ActivationState.WAITING)) {
                return;
            }
            if (willRetry) {
                status.updateReason(reason);
                retryLater();
            } else {
                status.transitionTo(ActivationState.GIVEN_UP, reason);
            }
        }
        health().reportUnbound(name, vpn(), reason, isMisconfigured(e));
        namesCollide = e instanceof ShortenedNames.CollisionException;
        setAlarm(AlarmCode.ACTIVATION_INVALID, namesCollide ? reason : "");
        setAlarm(AlarmCode.ACTIVATION_UNBOUND, namesCollide ? "" : reason);
    }

    /** Handles the end of a flow once its last session has closed, or after a failover its first, so a slow delivery delays no others. */
    private void sessionClosed(FlowDelivery closedFlow) {
        String reason;
        boolean failover = clustered
                && closedFlow
                        .end()
                        .filter(end -> Coordination.isFailover(end.code()))
                        .isPresent();
        synchronized (this) {
            if (delivery != closedFlow || (closedFlow.running() > 0 && !(failover && status.isBound()))) {
                return;
            }
            delivery = null;
            previous = closedFlow;
            if (status.is(ActivationState.WAITING)) {
                environment.executor().execute(this::bind);
            }
            if (!status.isBound()) {
                return;
            }
            reason = endpoint.destination() + ": " + closedFlow.endReason();
            status.transitionTo(ActivationState.WAITING, reason);
            if (!failover) {
                retryLater();
            }
        }
        closedFlow.stop();
        endpoint.release();
        if (failover) {
            LOG.log(Level.INFO, name + " binds again to " + reason);
            environment.executor().schedule(StartupGrace.POLL_INTERVAL, this::bind);
        } else {
            LOG.log(Level.WARNING, name + " lost " + reason);
            reportUnbound(reason);
        }
    }

    private AdapterHealth health() {
        return requireSharedState().health();
    }

    private SharedAdapterState requireSharedState() {
        return Objects.requireNonNull(sharedState, "not started");
    }

    private void retryLater() {
        scheduledTask = environment.executor().schedule(settings.setup().interval(), this::bind);
    }

    private void cancelScheduledTask() {
        if (scheduledTask != null) {
            scheduledTask.cancel();
            scheduledTask = null;
        }
    }

    private void awaitBinding() {
        Uninterruptibly.awaitCondition(this, () -> !bindInProgress, Long.MAX_VALUE);
    }
}
