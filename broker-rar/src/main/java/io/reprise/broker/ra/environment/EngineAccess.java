package io.reprise.broker.ra.environment;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.EngineLocator;
import io.reprise.broker.ra.xa.BrokerVpnAccess;
import io.reprise.broker.ra.xa.VpnAccess;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Repeats the JNDI lookup of the engine until it succeeds, and then uses it without EJB calls. Thread-safe. */
public final class EngineAccess {
    private static final Logger LOG = SafeLogger.of(EngineAccess.class);
    private static final Duration LOOKUP_INTERVAL = Duration.ofMillis(200);
    private static final int WARN_AFTER_ATTEMPTS = 150;

    private final AdapterExecutor executor;
    private final Lookup lookup;
    private final List<Consumer<SharedAdapterState>> pendingListeners = new ArrayList<>();
    private volatile @Nullable ConnectedEngine connected;
    private volatile boolean closed;
    private int attempts;

    public EngineAccess(AdapterExecutor executor, Lookup lookup) {
        this.executor = executor;
        this.lookup = lookup;
    }

    private record ConnectedEngine(BrokerSpi broker, SharedAdapterState sharedState) {}

    /** Looks up the locator EJB, and throws while it is not available. */
    public interface Lookup {
        EngineLocator locator() throws Exception;
    }

    /** Starts looking for the engine in the background. */
    public void open() {
        executor.execute(this::tryLookup);
    }

    /** Returns whether the engine has been found. */
    public boolean isAvailable() {
        return connected != null;
    }

    /** Returns the engine. Throws {@code VPN_STARTING} until it is found, {@code VPN_DOWN} after a stop. */
    public BrokerSpi broker() {
        return requireConnected().broker();
    }

    /** Returns the state shared with the broker's other adapters. Throws like {@link #broker}. */
    public SharedAdapterState sharedState() {
        return requireConnected().sharedState();
    }

    /** Returns nothing until the engine has been found. */
    public Optional<PendingSubscriptions> pendingSubscriptions() {
        return Optional.ofNullable(connected)
                .map(current -> current.sharedState().pendingSubscriptions());
    }

    private ConnectedEngine requireConnected() {
        ConnectedEngine current = connected;
        if (closed) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "the broker has stopped");
        }
        if (current == null) {
            throw new BrokerException(ErrorCode.VPN_STARTING, "the broker has not started yet");
        }
        return current;
    }

    /** Calls the listener on a server thread once the engine is found, or on this thread if it already is. */
    public void whenAvailable(Consumer<SharedAdapterState> listener) {
        ConnectedEngine current;
        synchronized (this) {
            current = connected;
            if (current == null) {
                pendingListeners.add(listener);
                return;
            }
        }
        listener.accept(current.sharedState());
    }

    /** Returns a handle that looks the VPN up at each use. */
    public VpnAccess vpn(String name) {
        return new BrokerVpnAccess(this::broker, () -> sharedState().branches(), name);
    }

    /** Closes the engine unless another adapter uses it. Running deliveries may take up to {@code drain} to finish [LOG.md L29]. */
    public void close(Duration drain) {
        if (connected == null) {
            lookUpBeforeClose();
        }
        closed = true;
        ConnectedEngine current = connected;
        if (current != null && current.sharedState().unregisterAdapter()) {
            current.broker().close(drain);
        }
    }

    private void tryLookup() {
        if (closed) {
            return;
        }
        try {
            onEngineFound(lookup.locator().engine());
        } catch (Exception e) {
            onLookupFailure(e);
            executor.schedule(LOOKUP_INTERVAL, this::tryLookup);
        }
    }

    private void onEngineFound(BrokerSpi broker) {
        SharedAdapterState sharedState = broker.shared(SharedAdapterState.class, () -> new SharedAdapterState(broker));
        List<Consumer<SharedAdapterState>> listeners;
        synchronized (this) {
            if (closed || connected != null) {
                return;
            }
            sharedState.registerAdapter();
            connected = new ConnectedEngine(broker, sharedState);
            listeners = List.copyOf(pendingListeners);
            pendingListeners.clear();
        }
        LOG.log(Level.INFO, "the adapter has found the broker");
        for (Consumer<SharedAdapterState> listener : listeners) {
            listener.accept(sharedState);
        }
    }

    private void onLookupFailure(Exception e) {
        attempts++;
        if (attempts == WARN_AFTER_ATTEMPTS) {
            LOG.log(
                    Level.WARNING,
                    "the adapter has not found the broker at " + EngineLocator.JNDI_NAME + " for "
                            + LOOKUP_INTERVAL.multipliedBy(attempts).toSeconds() + " s and keeps trying: " + e);
        }
    }

    /** Looks for the engine once more: a deployment that failed half-way may have started one that would otherwise never be closed. */
    private void lookUpBeforeClose() {
        try {
            onEngineFound(lookup.locator().engine());
        } catch (Exception e) {
            LOG.log(Level.DEBUG, "no broker to close", e);
        }
    }
}
