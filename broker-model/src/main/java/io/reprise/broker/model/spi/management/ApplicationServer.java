package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.spi.BrokerSpi;
import java.util.List;

/** The server in which the broker runs, as a recovery needs it. The adapter implements it. Thread-safe. */
public interface ApplicationServer {
    /** Returns the enabled deployments, except the broker. Throws if the server cannot list them, as during its boot. */
    List<DeployedApplication> applications();

    /** Begins to redeploy the application that has this start id, if any, and returns. A repeated call does nothing. */
    void restart(String startId);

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
