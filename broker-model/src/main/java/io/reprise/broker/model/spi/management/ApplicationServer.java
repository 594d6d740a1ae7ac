package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.spi.BrokerSpi;
import java.util.List;
import java.util.Set;

/** The server in which the broker runs, as a recovery needs it. The adapter implements it. Thread-safe. */
public interface ApplicationServer {
    /** Returns the enabled deployments except the broker, and those that it has stopped. Throws if the server cannot list them, as during its boot. */
    List<DeployedApplication> applications();

    /** Begins to stop the applications that have these start ids. They stay stopped over a restart of the server, with an alarm. */
    void stop(List<String> startIds, Hold hold);

    /** Begins to start or redeploy the applications that have these start ids. A repeated call does nothing. */
    void restart(List<String> startIds);

    /** Returns the recoveries for which applications are stopped. */
    Set<Hold> holds();

    /** Begins to start the applications that were last stopped for this recovery. A repeated call does nothing. */
    void release(Hold hold);

    /** The recovery for which an application is stopped. */
    record Hold(String vpnName, long recoveryId) {}

    /** The engine's side, which {@code BrokerSpi.shared} returns. */
    interface Registry {
        /** Ignores all calls but the first, because a server starts several adapters. */
        void register(ApplicationServer server);

        static Registry of(BrokerSpi broker) {
            return broker.shared(Registry.class, () -> {
                throw new IllegalStateException("The broker has no engine");
            });
        }
    }
}
