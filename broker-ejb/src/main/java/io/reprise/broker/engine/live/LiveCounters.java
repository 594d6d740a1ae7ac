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
    final LongAdder slowSubscribersEnded = new LongAdder();
    final LongAdder snapshotsServed = new LongAdder();
    final LongAdder historyHits = new LongAdder();
    final LongAdder completeRecoveries = new LongAdder();
    final LongAdder incompleteRecoveries = new LongAdder();
    final LongAdder evicted = new LongAdder();
    final LongAdder notRetained = new LongAdder();
}
