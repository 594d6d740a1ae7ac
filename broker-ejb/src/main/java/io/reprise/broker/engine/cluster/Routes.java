package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.spi.BrokerSpi;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Finds the node that owns each VPN. Callers ask at every call, and so follow the VPN from node to node. Thread-safe. */
public interface Routes {
    /**
     * Runs a call at the owner. Waits at most {@code publishTimeout} for one, and repeats a call that a departing owner did not execute.
     *
     * @param local runs if this node is the owner
     * @param remote runs if another node is the owner
     * @throws io.reprise.broker.model.error.BrokerException {@code VPN_STARTING} if there was no owner in time, {@code NOT_FOUND} if
     *     there is no such VPN, or the call's own failure
     */
    <T extends @Nullable Object> T call(String vpnName, Supplier<T> local, Function<Link, T> remote);

    /** Returns the open link to the owner without waiting; null if the owner is this node or is unavailable. */
    @Nullable
    Link link(String vpnName);

    /** Returns this node's engine, without routing. */
    BrokerSpi local();

    /** Returns an executor for work that may block. It starts threads as needed. */
    Executor workers();
}
