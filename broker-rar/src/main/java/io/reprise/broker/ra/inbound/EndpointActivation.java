package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.EventCode;
import io.reprise.broker.model.vpn.Coordination;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import io.reprise.broker.ra.environment.AdapterCommons;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.AdapterHealth;
import io.reprise.broker.ra.environment.Works;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One activation of a message-driven bean. It waits for the engine and the endpoint, and keeps one flow bound while
 * both are available and it is not paused.
 *
 * <p>Each {@code endpointActivation} creates a new instance, even if the container passes the same objects after a
 * suspend or stop-delivery [WILDFLY.md 11]. Thread-safe.
 */
public final class EndpointActivation implements Activation {
    private static final Logger LOG = SafeLogger.of(EndpointActivation.class);
    private static final Set<AlarmCode> ALARMS = EnumSet.of(AlarmCode.ACTIVATION_PAUSED, AlarmCode.ACTIVATION_UNBOUND);

    private final String name;
    private final BeanSessions bean;
    private final ActivationSettings settings;
    private final EndpointBinding endpoint;
    private final AdapterEnvironment environment;
    private final ActivationStatus status;
    private final ActivationTally tally;
    private final StartupGrace grace = new StartupGrace();
    private boolean binding;
    private volatile boolean clustered;
    private int attempts;
    private int pauses;
    private volatile @Nullable AdapterCommons commons;
    private String listedAs = "";
    private @Nullable FlowDelivery delivery;

    /** The last flow that ended. After a failover, some of its deliveries may still be running. */
    private volatile @Nullable FlowDelivery previous;

    /** The next attempt to bind, or the end of a pause. */
    private Works.@Nullable Delayed next;

    /**
     * @param name distinguishes it from the adapter's other activations
     */
    EndpointActivation(
            String name,
            BeanSessions bean,
            EndpointBinding endpoint,
            ActivationSettings settings,
            AdapterEnvironment environment) {
        this.name = name;
        this.bean = bean;
        this.settings = settings;
        this.endpoint = endpoint;
        this.environment = environment;
        this.status = new ActivationStatus(name, environment.clock());
        this.tally = new ActivationTally(new FailureStreak(settings.pause().failures()));
    }

    /** Starts the activation without blocking. */
    @Override
    public void start() {
        environment.engine().whenThere(there -> {
            synchronized (this) {
                if (status.is(ActivationState.STOPPED)) {
                    return;
                }
                commons = there;
                listedAs = there.activations().enter(name, this);
                if (endpoint.destination().kind() == EndpointKind.TOPIC_ENDPOINT) {
                    there.pendingSubscriptions().add(this);
                }
            }
            there.health().activated();
            environment.works().execute(this::bind);
        });
    }

    /** Stops new deliveries, and waits up to {@code stopTimeout} for running ones. A second call does nothing. */
    @Override
    public void stop() {
        FlowDelivery stopping;
        AdapterCommons told;
        synchronized (this) {
            awaitBinding();
            if (!status.move(ActivationState.STOPPED, "deactivated")) {
                return;
            }
            stopping = delivery == null && previous != null && previous.running() > 0 ? previous : delivery;
            told = commons;
            cancelNext();
        }
        if (stopping != null) {
            stop(stopping);
        }
        endpoint.release();
        if (told != null) {
            told.pendingSubscriptions().remove(this);
            told.activations().leave(listedAs);
            clearAlarms();
            told.alarms()
                    .clear(
                            AlarmCode.DESTINATION_SPLIT,
                            vpn(),
                            name,
                            environment.clock().instant());
            told.health().deactivated(name);
        }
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

    @Override
    public void pause() {
        String why = "by an administrator";
        if (pause(EnumSet.complementOf(EnumSet.of(ActivationState.STOPPED)), why, Duration.ZERO)) {
            health().paused(name, why);
            tellPaused(why);
            clearAlarms();
        }
    }

    private void ended(Delivery done, Ending ending) {
        if (tally.note(done.msgId(), ending)) {
            pauseAfterFailures();
        }
    }

    private void pauseAfterFailures() {
        Duration interval = settings.pause().interval();
        String why = tally.streak().length() + " deliveries in a row failed; "
                + (interval.isZero() ? "an administrator must resume it" : "it resumes after " + interval);
        if (pause(EnumSet.of(ActivationState.RUNNING, ActivationState.STANDBY), why, interval)) {
            health().troubled(name, "paused: " + why);
            tellPaused(why);
            there().alarms()
                    .raise(
                            AlarmCode.ACTIVATION_PAUSED,
                            vpn(),
                            name,
                            why,
                            environment.clock().instant());
        }
    }

    /** Clears the alarms for a paused or unbound activation. */
    private void clearAlarms() {
        for (AlarmCode code : ALARMS) {
            there().alarms().clear(code, vpn(), name, environment.clock().instant());
        }
    }

    /** Reports through the health check and an alarm that the activation cannot consume. */
    private void unbound(String why) {
        health().unbound(name, vpn(), why);
        there().alarms()
                .raise(
                        AlarmCode.ACTIVATION_UNBOUND,
                        vpn(),
                        name,
                        why,
                        environment.clock().instant());
    }

    private void tellPaused(String why) {
        there().events().happened(EventCode.ACTIVATION_PAUSED, vpn(), 1, name + " paused: " + why);
    }

    private void tellResumed() {
        clearAlarms();
        there().events().happened(EventCode.ACTIVATION_RESUMED, vpn(), 1, name + " resumed");
    }

    private String vpn() {
        return endpoint.destination().vpnName();
    }

    /**
     * @param interval the time after which it resumes automatically; zero to stay paused
     */
    private boolean pause(Set<ActivationState> from, String why, Duration interval) {
        FlowDelivery stopping;
        synchronized (this) {
            awaitBinding();
            if (!from.contains(status.state()) || !status.move(ActivationState.PAUSED, why)) {
                return false;
            }
            cancelNext();
            int pause = ++pauses;
            if (!interval.isZero()) {
                next = environment.works().after(interval, () -> resume(pause));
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
        int current;
        synchronized (this) {
            current = pauses;
        }
        resume(current);
    }

    private void resume(int pause) {
        boolean wasPaused;
        boolean bindsNow;
        synchronized (this) {
            boolean idle = status.is(ActivationState.PAUSED) || status.is(ActivationState.GIVEN_UP);
            if (pause != pauses || !idle) {
                return;
            }
            wasPaused = status.is(ActivationState.PAUSED);
            status.move(ActivationState.WAITING, "resumed");
            cancelNext();
            attempts = 0;
            bindsNow = delivery == null; // otherwise it binds after the running deliveries, so that maxSession holds
        }
        if (wasPaused) {
            tellResumed();
        }
        if (bindsNow) {
            environment.works().execute(this::bind);
        }
    }

    @Override
    public ActivationView view(String listed) {
        ResolvedDestination there = endpoint.destination();
        synchronized (this) {
            refreshStandby();
            return new ActivationView(
                    listed,
                    there.vpnName(),
                    there.kind(),
                    there.shownName(),
                    settings.delivery().maxSession(),
                    delivery == null ? 0 : delivery.running(),
                    status.state(),
                    status.reason(),
                    status.since(),
                    tally.delivered(),
                    tally.failed());
        }
    }

    private void bind() {
        synchronized (this) {
            if (!status.is(ActivationState.WAITING) || binding || delivery != null) {
                return;
            }
            binding = true;
            next = null;
        }
        boolean starting = false;
        try {
            BrokerSpi broker = environment.engine().broker();
            starting = grace.shouldWait(broker, vpn()) || !bindIfOwned(broker);
            if (starting) {
                health().unbound(name, vpn(), endpoint.destination() + ": the VPN is starting");
                return;
            }
        } catch (RuntimeException e) {
            failed(e);
        } finally {
            synchronized (this) {
                binding = false;
                if (starting) {
                    next = environment.works().after(StartupGrace.POLL_INTERVAL, this::bind);
                }
                notifyAll();
            }
        }
        there().pendingSubscriptions().remove(this);
    }

    /** Returns false while a cluster is replacing the VPN's owner. */
    private boolean bindIfOwned(BrokerSpi broker) {
        try {
            clustered = broker.coordination().isPresent();
            if (clustered) {
                broker.requireStarted(vpn()); // binding would hold a server thread until there is an owner
            }
            bind(broker);
            grace.bound();
            return true;
        } catch (BrokerException e) {
            if (grace.awaitsOwner(broker, e.code())) {
                return false;
            }
            throw e;
        }
    }

    private void bind(BrokerSpi broker) {
        int sessions = settings.delivery().maxSession();
        ConsumerFlow flow = endpoint.bind(broker);
        FlowDelivery made = new FlowDelivery(flow, sessions, this::sessionClosed);
        synchronized (this) {
            delivery = made;
            attempts = 0;
            tally.streak().end();
            status.move(ActivationState.RUNNING, "");
        }
        try {
            // Before the sessions start: one that ends at once reports a problem, which this must not overwrite.
            bound();
            made.start(
                    previous,
                    environment.engine().vpn(endpoint.destination().vpnName()).vpn(),
                    receiver -> bean.presenter(receiver, endpoint.destination().vpnName(), this::ended),
                    environment.works());
        } catch (RuntimeException e) {
            synchronized (this) {
                delivery = null;
                status.move(ActivationState.WAITING, String.valueOf(e.getMessage()));
            }
            flow.close();
            throw e;
        }
    }

    private void bound() {
        health().well(name);
        clearAlarms();
        LOG.log(
                Level.INFO,
                "{0} consumes from {1} with {2} sessions",
                name,
                endpoint.destination(),
                settings.delivery().maxSession());
        refreshStandby();
    }

    private synchronized void refreshStandby() {
        if (delivery != null) {
            status.standBy(delivery.standsBy());
        }
    }

    @Override
    public void check(ArtemisSnapshot artemis) {
        refreshStandby();
        if (endpoint.isGuessWrong()) {
            rebind();
        }
        reportSplit(DestinationSplit.describe(endpoint.destination(), endpoint.otherBroker(), artemis));
    }

    private void rebind() {
        FlowDelivery stopping;
        synchronized (this) {
            stopping = delivery;
            if (stopping == null || binding || !status.isBound()) {
                return;
            }
            status.move(ActivationState.WAITING, "Its JNDI name is now bound to another destination");
        }
        stopping.stop();
    }

    private synchronized void reportSplit(String detail) {
        if (commons == null || status.is(ActivationState.STOPPED)) {
            return;
        }
        Instant now = environment.clock().instant();
        if (detail.isEmpty()) {
            there().alarms().clear(AlarmCode.DESTINATION_SPLIT, vpn(), name, now);
        } else {
            there().alarms().raise(AlarmCode.DESTINATION_SPLIT, vpn(), name, detail, now);
        }
    }

    /**
     * Retrying cannot fix a rejected replay or a wrong password, and the server locks a user out after repeated failed
     * logins.
     */
    private static boolean isHopeless(RuntimeException e) {
        return e instanceof ReplayRefusedException
                || e instanceof BrokerException refusal && refusal.code() == ErrorCode.UNAUTHORIZED;
    }

    private void failed(RuntimeException e) {
        String why = endpoint.destination() + ": " + e.getMessage();
        synchronized (this) {
            attempts++;
            boolean goesOn = !isHopeless(e) && settings.setup().allows(attempts);
            if (!why.equals(status.reason())) {
                String then = goesOn ? "retrying every " + settings.setup().interval() : "gives up";
                LOG.log(Level.WARNING, name + " can't consume from " + why + "; " + then);
            }
            if (!status.is(ActivationState.WAITING)) {
                return;
            }
            if (goesOn) {
                status.explain(why);
                retryLater();
            } else {
                status.move(ActivationState.GIVEN_UP, why);
            }
        }
        unbound(why);
    }

    /** A flow is over when its last session has closed. After a failover the first is enough, so that a slow delivery delays no others. */
    private void sessionClosed(FlowDelivery over) {
        String why;
        boolean failover = clustered
                && over.end().filter(end -> Coordination.isFailover(end.code())).isPresent();
        synchronized (this) {
            if (delivery != over || (over.running() > 0 && !(failover && status.isBound()))) {
                return;
            }
            delivery = null;
            previous = over;
            if (status.is(ActivationState.WAITING)) {
                environment.works().execute(this::bind);
            }
            if (!status.isBound()) {
                return;
            }
            why = endpoint.destination() + ": " + over.endReason();
            status.move(ActivationState.WAITING, why);
            if (!failover) {
                retryLater();
            }
        }
        over.stop();
        endpoint.release();
        if (failover) {
            LOG.log(Level.INFO, name + " binds again to " + why);
            environment.works().after(StartupGrace.POLL_INTERVAL, this::bind);
        } else {
            LOG.log(Level.WARNING, name + " lost " + why);
            unbound(why);
        }
    }

    private AdapterHealth health() {
        return there().health();
    }

    private AdapterCommons there() {
        return Objects.requireNonNull(commons, "not started");
    }

    private void retryLater() {
        next = environment.works().after(settings.setup().interval(), this::bind);
    }

    private void cancelNext() {
        if (next != null) {
            next.cancel();
            next = null;
        }
    }

    private void awaitBinding() {
        boolean interrupted = false;
        while (binding) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
