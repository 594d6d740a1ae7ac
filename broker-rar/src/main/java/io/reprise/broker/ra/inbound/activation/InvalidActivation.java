package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.ManagedActivation;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.environment.SharedAdapterState;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for a bean whose activation properties are invalid. Failing the deployment would abort WildFly's boot, or its next
 * reload, and with it every other application. The problem is reported in the log, the health check, an alarm and the list of
 * activations instead. The last two use the default VPN if the bean's own is unknown.
 */
public final class InvalidActivation implements Activation, ManagedActivation {
    private static final Logger LOG = SafeLogger.of(InvalidActivation.class);

    private final String name;
    private final Optional<String> vpn;
    private final String problem;
    private final AdapterEnvironment environment;
    private final Instant since;
    private @Nullable SharedAdapterState sharedState;
    private String registeredName = "";
    private boolean stopped;

    public InvalidActivation(String name, Optional<String> vpn, String problem, AdapterEnvironment environment) {
        this.name = name;
        this.vpn = vpn;
        this.problem = problem;
        this.environment = environment;
        this.since = environment.clock().instant();
    }

    @Override
    public void start() {
        LOG.log(Level.ERROR, "{0} will receive no messages until it is corrected and redeployed: {1}", name, problem);
        environment.engine().whenAvailable(this::report);
    }

    private String listedIn() {
        return vpn.orElse(Broker.DEFAULT_VPN);
    }

    private synchronized void report(SharedAdapterState shared) {
        if (stopped) {
            return;
        }
        sharedState = shared;
        registeredName = shared.activations().register(name, this);
        shared.health().activated();
        shared.health().reportInvalid(name, vpn, problem);
        shared.alarms().raise(AlarmCode.ACTIVATION_INVALID, listedIn(), name, problem, since);
    }

    @Override
    public synchronized void stop() {
        stopped = true;
        if (sharedState != null) {
            sharedState.activations().unregister(registeredName);
            sharedState.health().deactivated(name);
            sharedState
                    .alarms()
                    .clear(
                            AlarmCode.ACTIVATION_INVALID,
                            listedIn(),
                            name,
                            environment.clock().instant());
            sharedState = null;
        }
    }

    @Override
    public ActivationView view(String displayName) {
        return new ActivationView(
                displayName, listedIn(), EndpointKind.QUEUE, "", 0, 0, ActivationState.GIVEN_UP, problem, since, 0, 0);
    }

    @Override
    public void pause() {
        throw mustBeRedeployed();
    }

    @Override
    public void reconnect() {
        resume();
    }

    @Override
    public void resume() {
        throw mustBeRedeployed();
    }

    private BrokerException mustBeRedeployed() {
        return new BrokerException(ErrorCode.NOT_ALLOWED, name + " must be corrected and redeployed: " + problem);
    }

    @Override
    public List<Call> calls() {
        return List.of();
    }
}
