package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * One end of a connection from a cluster node to the node that owns a VPN. It lasts at most as long as that ownership.
 * Frames of any size arrive in the order of the calls, across all services. Only {@link #call} blocks, so each service
 * bounds what it has outstanding. Thread-safe.
 */
public interface Link {
    String vpnName();

    long epoch();

    String peerNode();

    boolean isOpen();

    /** Returns the level whose frames and values may be sent. It can rise at any time. */
    FormatLevel formatLevel();

    /**
     * Returns the highest level that both ends can read, also before an upgrade is finalized. A caller's identity is sent at this level,
     * because all of it is needed to check access. The owner still decides by {@link #formatLevel} what it stores.
     */
    FormatLevel negotiatedLevel();

    /** Queues a one-way frame. It is dropped if the link has ended. */
    void send(ServiceId service, byte[] frame);

    /**
     * Queues a request, without a time limit. The result completes on a thread that must not block. It fails with the other end's
     * {@code BrokerException}, with {@link NotExecutedException}, or with {@code OUTCOME_UNKNOWN} if the link ended after it was sent.
     */
    CompletableFuture<WireReader> request(ServiceId service, byte[] frame);

    /** Sends a request and waits, uninterruptibly, for its answer or the end of the link. Throws the failures of {@link #request}. */
    WireReader call(ServiceId service, byte[] frame);

    /** Returns the handler of the given type at this end. Not available while the handlers are being created. */
    <T> T handler(Class<T> type);

    /** Returns an executor for work that may block. It starts threads as needed. */
    Executor workers();

    MemoryBudget memory();

    /** Returns an executor whose tasks wait while the link has much unsent data and the memory budget is nearly used up. */
    Executor withBackPressure(Executor executor);

    /** Ends the link at both ends. */
    void end(String reason);
}
