package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.spi.management.EventCode;
import io.reprise.broker.model.spi.management.ManagedActivation;
import io.reprise.broker.ra.environment.AdapterHealth;
import io.reprise.broker.ra.environment.SharedAdapterState;
import io.reprise.broker.ra.inbound.binding.BindFailure;
import io.reprise.broker.ra.inbound.binding.EndpointBinding;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells administrators about one activation, through the health check, alarms and events. Reports before {@link #open} and after
 * {@link #close} are dropped. Thread-safe, and never blocks. Its monitor is taken after that of the {@link ActivationLifecycle}.
 */
final class ActivationReports {
    private static final Set<AlarmCode> PROBLEMS =
            EnumSet.of(AlarmCode.ACTIVATION_PAUSED, AlarmCode.ACTIVATION_UNBOUND);

    private final String name;
    private final EndpointBinding endpoint;
    private final InstantSource clock;
    private @Nullable SharedAdapterState shared;
    private String registeredName = "";

    /** The engine's pause as last reported. The flow stays bound during it. */
    private Optional<ConsumerPause> enginePause = Optional.empty();

    ActivationReports(String name, EndpointBinding endpoint, InstantSource clock) {
        this.name = name;
        this.endpoint = endpoint;
        this.clock = clock;
    }

    synchronized void open(SharedAdapterState state, ManagedActivation activation) {
        shared = state;
        registeredName = state.activations().register(name, activation);
        if (!endpoint.destination().subscriptions().isEmpty()) {
            state.pendingSubscriptions().add(this, name);
        }
        state.health().activated();
    }

    /** Withdraws all reports, after {@code farewell}. Does nothing unless it is open. */
    synchronized void close(Consumer<SharedAdapterState> farewell) {
        if (shared == null) {
            return;
        }
        subscriptionAttempted();
        farewell.accept(shared);
        shared.activations().unregister(registeredName);
        clearProblems();
        setAlarm(AlarmCode.DESTINATION_SPLIT, "");
        shared.health().deactivated(name);
        shared = null;
    }

    /** Lets the deployment that waits for the bean's subscription go on. */
    synchronized void subscriptionAttempted() {
        if (shared != null) {
            shared.pendingSubscriptions().remove(this);
        }
    }

    synchronized void vpnIsStarting() {
        health(health -> health.reportUnbound(name, vpn(), endpoint.destination() + ": the VPN is starting", false));
    }

    synchronized void bound() {
        enginePause = Optional.empty();
        health(health -> health.reportHealthy(name));
        clearProblems();
    }

    /** The activation cannot consume, for a reason that may pass. */
    synchronized void unbound(String reason) {
        health(health -> health.reportUnbound(name, vpn(), reason, false));
        setAlarm(AlarmCode.ACTIVATION_UNBOUND, reason);
    }

    synchronized void bindFailed(BindFailure failure) {
        health(health -> health.reportUnbound(name, vpn(), failure.reason(), failure.isMisconfigured()));
        setAlarm(AlarmCode.ACTIVATION_UNBOUND, failure.reason());
    }

    /** @param failure see {@code BoundBean.problem} */
    synchronized void beanProblem(String failure) {
        if (!failure.isEmpty()) {
            health(health -> health.reportWaiting(name, vpn(), failure));
        } else if (enginePause.isEmpty()
                && shared != null
                && shared.alarms().isActive(AlarmCode.ACTIVATION_UNBOUND, vpn(), name)) {
            health(health -> health.reportHealthy(name));
        }
        setAlarm(AlarmCode.ACTIVATION_UNBOUND, failure);
    }

    synchronized void pausedOnRequest(String reason) {
        subscriptionAttempted();
        health(health -> health.reportPaused(name, reason));
        record(EventCode.ACTIVATION_PAUSED, "paused: " + reason);
        clearProblems();
    }

    synchronized void pausedAfterFailures(String reason) {
        record(EventCode.ACTIVATION_PAUSED, "paused: " + reason);
        stillPaused(reason);
    }

    /** Reports the engine's pause of the activation's flow, or its end. */
    synchronized void enginePause(Optional<ConsumerPause> current) {
        boolean wasPaused = enginePause.isPresent();
        enginePause = current;
        if (current.isPresent() && wasPaused) {
            stillPaused(current.get().describe());
        } else if (current.isPresent()) {
            pausedAfterFailures(current.get().describe());
        } else if (wasPaused) {
            health(health -> health.reportHealthy(name));
            resumed();
        }
    }

    synchronized void resumed() {
        clearProblems();
        record(EventCode.ACTIVATION_RESUMED, "resumed");
    }

    /** An empty detail clears the alarm. */
    synchronized void setAlarm(AlarmCode code, String detail) {
        if (shared == null) {
            return;
        }
        if (detail.isEmpty()) {
            shared.alarms().clear(code, vpn(), name, clock.instant());
        } else {
            shared.alarms().raise(code, vpn(), name, detail, clock.instant());
        }
    }

    private void stillPaused(String reason) {
        health(health -> health.reportWaiting(name, vpn(), "paused: " + reason));
        setAlarm(AlarmCode.ACTIVATION_PAUSED, reason);
    }

    private void clearProblems() {
        PROBLEMS.forEach(code -> setAlarm(code, ""));
    }

    private void health(Consumer<AdapterHealth> report) {
        if (shared != null) {
            report.accept(shared.health());
        }
    }

    private void record(EventCode code, String what) {
        if (shared != null) {
            shared.events().record(code, vpn(), 1, name + " " + what);
        }
    }

    private String vpn() {
        return endpoint.destination().vpnName();
    }
}
