package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.DispatchTimer;
import io.reprise.broker.engine.live.LiveFeed;
import io.reprise.broker.model.spi.VpnSpi;
import java.time.Duration;
import java.time.InstantSource;

/** The parts of the engine that test mode wraps. In production, each method returns what it is given. Thread-safe. */
public interface Instrumentation {
    Instrumentation NONE = new Instrumentation() {};

    /** Returns the clock for the times of messages. Ownership and time-outs do not use it. */
    default InstantSource clock(InstantSource realTime) {
        return realTime;
    }

    /** Returns a timer whose delays pass on the {@link #clock}. */
    default DispatchTimer timer(DispatchTimer realTime) {
        return realTime;
    }

    /** Returns the longest pause of a consumer whose message keeps failing. */
    default Duration maxFailurePause(Duration configured) {
        return configured;
    }

    default LiveFeed feed(VpnCore core, LiveFeed feed) {
        return feed;
    }

    default VpnSpi connection(CallScope scope, VpnSpi connection) {
        return connection;
    }
}
