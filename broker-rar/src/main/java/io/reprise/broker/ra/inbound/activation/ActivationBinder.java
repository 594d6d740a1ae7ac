package io.reprise.broker.ra.inbound.activation;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.ra.environment.EngineAccess;
import io.reprise.broker.ra.inbound.binding.BindFailure;
import io.reprise.broker.ra.inbound.binding.EndpointBinding;
import io.reprise.broker.ra.shared.SharedDataSource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes an activation's attempts to bind: it waits for the VPN and for a required shared datasource, binds a flow and starts its sessions.
 * The {@link ActivationLifecycle} admits one attempt at a time.
 */
final class ActivationBinder {
    private final ActivationLifecycle lifecycle;
    private final ActivationReports reports;
    private final EndpointBinding endpoint;
    private final Optional<SharedDataSource> dataSource;
    private final EngineAccess engine;
    private final Sessions sessions;
    private final StartupGrace grace = new StartupGrace();

    /** Whether the last attempt has set up the endpoint while it waited for the datasource. */
    private boolean collectsMessages;

    /** The bean's part of a bind. */
    interface Sessions {
        BoundFlow bind(BrokerSpi broker);

        void start(BoundFlow flow, @Nullable BoundFlow previous);
    }

    ActivationBinder(
            ActivationLifecycle lifecycle,
            ActivationReports reports,
            EndpointBinding endpoint,
            Optional<SharedDataSource> dataSource,
            EngineAccess engine,
            Sessions sessions) {
        this.lifecycle = lifecycle;
        this.reports = reports;
        this.endpoint = endpoint;
        this.dataSource = dataSource;
        this.engine = engine;
        this.sessions = sessions;
    }

    void bind() {
        if (!lifecycle.beginBinding()) {
            return;
        }
        Runnable end;
        try {
            end = attempt(engine.broker());
        } catch (RuntimeException | Error e) {
            collectsMessages = false;
            BindFailure failure = new BindFailure(
                    endpoint.destination(), e instanceof RuntimeException cause ? cause : new IllegalStateException(e));
            end = attempted(() -> lifecycle.bindFailed(failure));
        }
        end.run();
    }

    /** Returns the event that ends the attempt. */
    private Runnable attempt(BrokerSpi broker) {
        String vpn = endpoint.destination().vpnName();
        if (grace.shouldWait(broker, vpn)) {
            return awaitVpn();
        }
        try {
            if (broker.coordination().isPresent()) {
                broker.requireStarted(vpn); // binding would hold a server thread until there is an owner
            }
            Optional<SharedDataSource> awaited = dataSource.filter(SharedDataSource::holdsUpDelivery);
            Runnable end = awaited.isPresent() ? awaitDataSource(broker, awaited.get()) : start(broker);
            grace.onBound();
            return attempted(end);
        } catch (BrokerException e) {
            if (grace.awaitsOwner(broker, e.code())) {
                return awaitVpn();
            }
            throw e;
        }
    }

    private Runnable attempted(Runnable end) {
        return () -> {
            end.run();
            reports.subscriptionAttempted();
        };
    }

    private Runnable awaitVpn() {
        reports.vpnIsStarting();
        return () -> lifecycle.bindLater("");
    }

    /** A required shared datasource has not passed its test. The endpoint is set up anyway, so that it collects messages. */
    private Runnable awaitDataSource(BrokerSpi broker, SharedDataSource awaited) {
        if (!collectsMessages) {
            endpoint.bind(broker).close();
            collectsMessages = true;
        }
        Optional<String> refusal = awaited.refusal();
        refusal.ifPresent(reports::unbound);
        return () -> lifecycle.bindLater(refusal.orElse(""));
    }

    private Runnable start(BrokerSpi broker) {
        collectsMessages = false;
        BoundFlow previous = lifecycle.latest().orElse(null);
        BoundFlow flow = sessions.bind(broker);
        lifecycle.starting(flow);
        try {
            sessions.start(flow, previous);
        } catch (RuntimeException | Error e) {
            lifecycle.startFailed(String.valueOf(e.getMessage()), previous);
            flow.bean().flow().close();
            throw e;
        }
        return () -> lifecycle.started(flow);
    }
}
