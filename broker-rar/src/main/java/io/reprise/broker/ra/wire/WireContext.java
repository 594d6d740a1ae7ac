package io.reprise.broker.ra.wire;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.wire.WireRegistry;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/** The services that all connections share. Thread-safe. */
public final class WireContext {
    private final BrokerSpi broker;
    private final WireSettings settings;
    private final WireHost host;
    private final WireThreads threads;
    private final WireRegistry registry;
    private final BufferBudget budget;
    private final MemoryBudget memory;
    private final Logins logins;

    WireContext(BrokerSpi broker, WireSettings settings, WireHost host) {
        this.broker = broker;
        this.settings = settings;
        this.host = host;
        registry = broker.shared(WireRegistry.class, WireRegistry::new);
        budget = new BufferBudget(settings.bufferBytes());
        memory = MemoryBudget.of(broker);
        memory.allowFor(settings.bufferBytes());
        logins = new Logins(broker, settings, host);
        threads = WireThreads.start(host.threads(), ThreadFailures.of(broker));
    }

    public BrokerSpi broker() {
        return broker;
    }

    public WireSettings settings() {
        return settings;
    }

    public InstantSource clock() {
        return host.clock();
    }

    /** Returns the timer. It runs on the event loops, so its tasks must not block. */
    public ScheduledExecutorService timer() {
        return threads.loops();
    }

    /** Returns the pool for calls that may wait for the database. */
    public Executor blockingPool() {
        return threads.workers();
    }

    /** Throws {@code SUBSCRIPTION_LIMIT} unless the client may create another endpoint. Blocks. */
    public void requireEndpointAllowance(WireClient client) {
        int limit = settings.maxEndpointsPerUser();
        String user = client.identity().username();
        int owned = ownedEndpoints(broker.administration(client.vpnName()), client.identity());
        if (owned >= limit) {
            throw new BrokerException(
                    ErrorCode.SUBSCRIPTION_LIMIT,
                    "User '" + user + "' owns " + owned + " endpoints; " + WireKeys.MAX_ENDPOINTS + " is " + limit);
        }
    }

    private static int ownedEndpoints(AdministrationSpi vpn, ClientIdentity user) {
        return user.inexactName()
                ? vpn.endpointCountOfSimilarOwners(user.names())
                : user.names().stream().mapToInt(vpn::ownedEndpointCount).sum();
    }

    /** Whether the server was starting or suspended at the last check. Does not block. */
    public boolean isSuspended() {
        return logins.isSuspended();
    }

    WireHost host() {
        return host;
    }

    WireThreads threads() {
        return threads;
    }

    public WireRegistry registry() {
        return registry;
    }

    BufferBudget budget() {
        return budget;
    }

    MemoryBudget memory() {
        return memory;
    }

    Logins logins() {
        return logins;
    }
}
