package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.spi.BrokerSpi;
import java.time.Duration;
import java.util.stream.IntStream;

/** The servers of a run. Nodes are numbered from 0; with a single server, every number refers to it. */
interface Deployment extends AutoCloseable {
    enum Fault {
        /** The node ends without storing anything more, and is started again. */
        CRASH,
        /** The node stops cleanly and is started again. In a cluster, that hands its VPN over. */
        RESTART,
        /** The VPN is handed over to the node, or its owner stays if that is the node. */
        HANDOVER,
        /** The node is fenced while it keeps running. */
        FREEZE,
        /** The node loses contact with the other nodes, but not with the database. */
        CUT
    }

    /** Returns the broker that the node's clients use. */
    BrokerSpi broker(int node);

    /** Returns the owner's engine, without routing. */
    BrokerSpi owner();

    VpnCore core();

    boolean isOwner(int node);

    default int ownerNode() {
        return IntStream.range(0, ThreeNodes.SIZE)
                .filter(this::isOwner)
                .findFirst()
                .orElseThrow();
    }

    InMemoryVpnStore store();

    /** Whether the fault on one node ends the consumers on another, or on the same node. */
    boolean disrupts(Fault fault, int faultyNode, int consumerNode);

    /** Injects the fault, repairs it, and returns when all nodes serve the VPN again. */
    void inject(Fault fault, int node);

    /** Waits until the packets in transit have been received. */
    default void awaitNetwork() {}

    @Override
    void close();

    /** Records each delivery at once, so that its count after a crash does not depend on real time. */
    static TestSettings settings(TestSettings defaults) {
        return defaults.withMarkAges(Duration.ZERO, Duration.ZERO)
                .withFailurePauses()
                .withSendWait(Duration.ofDays(1))
                .withCacheBytes(500_000)
                .withMaxPublisherIds(PublisherSteps.MAX_IDS)
                .withReplayLogWait(Duration.ZERO);
    }
}
