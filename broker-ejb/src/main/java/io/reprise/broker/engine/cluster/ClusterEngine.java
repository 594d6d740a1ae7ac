package io.reprise.broker.engine.cluster;

import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The engine operations that the cluster needs. Thread-safe; a method blocks only if its comment says so. */
public interface ClusterEngine {

    /** Returns the engine without routing. */
    BrokerSpi local();

    /** Returns a connection to the local engine without checking access. Each of its calls does that. */
    VpnSpi connection(Caller caller);

    /** Returns this node's ownership of the VPN; null unless this node owns it, and has opened it or found it damaged. */
    @Nullable
    OwnedEpoch owned(String vpnName);

    OwnerDirectory owners();

    /** Returns the level that this node writes. */
    FormatLevel formatLevel();

    /** Returns the time without a heartbeat after which any owner is replaced. Valid once the node has joined. */
    Duration ownerSilence();

    /** Returns a test of whether the VPN has been deleted since this call; null if this node does not know the VPN. */
    @Nullable
    BooleanSupplier deletionOf(String vpnName);

    /** Reads which VPNs exist from the database, or throws a {@code BrokerException}. Blocks. */
    void discoverVpns();

    /** Stops serving a VPN if {@link #owners} shows that another node has taken it over. May block. */
    void stepDownIfReplaced(String vpnName);

    /** Throws the reason if this node could not take the VPN over now. May block. */
    void requireCanOwn(String vpnName);

    /** Drains the deliveries of a VPN that this node owns, and releases it. Blocks until then. */
    void handOver(String vpnName, String node);
}
