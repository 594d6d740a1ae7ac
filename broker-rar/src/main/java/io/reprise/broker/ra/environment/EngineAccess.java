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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Provides the adapter's reference to the engine. It repeats the JNDI lookup until it succeeds. From then on the engine
 * is used as a plain object, without EJB calls. Thread-safe.
 */
public final class EngineAccess {
    private static final Logger LOG = SafeLogger.of(EngineAccess.class);
    private static final Duration LOOKUP_INTERVAL = Duration.ofMillis(200);
    private static final int COMPLAIN_AFTER_ATTEMPTS = 150;

    private final Works works;
    private final Lookup lookup;
    private final List<Consumer<AdapterCommons>> waiting = new ArrayList<>();
    private volatile @Nullable Found found;
    private volatile boolean closed;
    private int attempts;

    public EngineAccess(Works works, Lookup lookup) {
        this.works = works;
        this.lookup = lookup;
    }

    private record Found(BrokerSpi broker, AdapterCommons commons) {}

    /** Looks up the locator EJB, and throws while it is not available. */
    public interface Lookup {
        EngineLocator locator() throws Exception;
    }

    /** Starts looking for the engine in the background. */
    public void open() {
        works.execute(this::attempt);
    }

    /** Returns whether the engine has been found. */
    public boolean isThere() {
        return found != null;
    }

    /**
     * Returns the engine.
     *
     * @throws BrokerException {@code VPN_STARTING} if it has not been found yet, {@code VPN_DOWN} if the adapter has
     *     stopped
     */
    public BrokerSpi broker() {
        return required().broker();
    }

    /** Returns the state shared with the broker's other adapters. Throws like {@link #broker}. */
    public AdapterCommons commons() {
        return required().commons();
    }

    /** Waits for the {@link PendingSubscriptions}, if the engine has been found. */
    public void awaitSubscriptions() {
        Found there = found;
        if (there != null) {
            there.commons().pendingSubscriptions().await();
        }
    }

    private Found required() {
        Found there = found;
        if (closed) {
            throw new BrokerException(ErrorCode.VPN_DOWN, "the broker has stopped");
        }
        if (there == null) {
            throw new BrokerException(ErrorCode.VPN_STARTING, "the broker has not started yet");
        }
        return there;
    }

    /**
     * Calls the listener on a server thread once the engine is found. If it has been found already, the listener runs
     * at once on the calling thread.
     */
    public void whenThere(Consumer<AdapterCommons> listener) {
        Found there;
        synchronized (this) {
            there = found;
            if (there == null) {
                waiting.add(listener);
                return;
            }
        }
        listener.accept(there.commons());
    }

    /** Returns a handle that looks the VPN up at each use. */
    public VpnAccess vpn(String name) {
        return new BrokerVpnAccess(this::broker, () -> commons().branches(), name);
    }

    /**
     * Closes the engine, unless another adapter still uses it. No new deliveries start, and running ones get up to
     * {@code drain} to settle [LOG.md L29].
     */
    public void close(Duration drain) {
        if (found == null) {
            lastAttempt();
        }
        closed = true;
        Found there = found;
        if (there != null && there.commons().leave()) {
            there.broker().close(drain);
        }
    }

    private void attempt() {
        if (closed) {
            return;
        }
        try {
            enter(lookup.locator().engine());
        } catch (Exception e) {
            complain(e);
            works.after(LOOKUP_INTERVAL, this::attempt);
        }
    }

    private void enter(BrokerSpi there) {
        AdapterCommons commons = there.shared(AdapterCommons.class, () -> new AdapterCommons(there));
        List<Consumer<AdapterCommons>> listeners;
        synchronized (this) {
            if (closed || found != null) {
                return;
            }
            commons.enter();
            found = new Found(there, commons);
            listeners = List.copyOf(waiting);
            waiting.clear();
        }
        LOG.log(Level.INFO, "the adapter has found the broker");
        for (Consumer<AdapterCommons> listener : listeners) {
            listener.accept(commons);
        }
    }

    private void complain(Exception e) {
        attempts++;
        if (attempts == COMPLAIN_AFTER_ATTEMPTS) {
            LOG.log(
                    Level.WARNING,
                    "the adapter has not found the broker at " + EngineLocator.JNDI_NAME + " for "
                            + LOOKUP_INTERVAL.multipliedBy(attempts).toSeconds() + " s and keeps trying: " + e);
        }
    }

    /**
     * A deployment that failed half-way may have started an engine that no adapter has found yet, and that must be
     * closed too.
     */
    private void lastAttempt() {
        try {
            enter(lookup.locator().engine());
        } catch (Exception e) {
            LOG.log(Level.DEBUG, "no broker to close", e);
        }
    }
}
