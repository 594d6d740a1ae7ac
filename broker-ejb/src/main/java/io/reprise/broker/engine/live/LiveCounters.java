package io.reprise.broker.engine.live;

import io.reprise.broker.engine.traffic.Meter;
import java.util.concurrent.atomic.LongAdder;

/** The counters of a VPN's {@link LiveEngine}. Thread-safe. */
final class LiveCounters {
    final Meter direct = new Meter();
    final LongAdder demoted = new LongAdder();
    final Meter delivered = new Meter();
    final LongAdder directDiscards = new LongAdder();
    final LongAdder intakeDiscards = new LongAdder();
    final LongAdder slowEnded = new LongAdder();
    final LongAdder snapshotsServed = new LongAdder();
    final LongAdder historyHits = new LongAdder();
    final LongAdder inSync = new LongAdder();
    final LongAdder resynced = new LongAdder();
    final LongAdder evicted = new LongAdder();
}
