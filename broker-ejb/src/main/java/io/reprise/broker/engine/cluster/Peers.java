package io.reprise.broker.engine.cluster;

import io.reprise.broker.model.spi.UpgradeSpi;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The other nodes of the cluster, for calls that go to a given node rather than to a VPN's owner. Thread-safe, and never blocks. */
public interface Peers {
    record Peer(String node, String address, String transactionNodeId, UpgradeSpi.Release release) {}

    String node();

    /** Returns this node and those to which it has a link, sorted by name. */
    List<Peer> members();

    /** Registers the handler for requests of one kind ({@code topic} is not a messaging topic). The handler runs on a worker thread. */
    void serve(String topic, Function<byte[], CompletableFuture<byte[]>> handler);

    /** Sends a request to another node. Fails with {@code NOT_FOUND} without such a node or handler, or as {@link Link#request} does. */
    CompletableFuture<byte[]> request(String node, String topic, byte[] request);
}
