package io.reprise.broker.engine.live;

import io.reprise.broker.engine.deliver.DispatchTimer;
import io.reprise.broker.engine.deliver.MessageReader;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What the live side of a VPN works with.
 *
 * @param vpn its name
 * @param reader reads content that is no longer in memory
 * @param store what it wants done to the log
 * @param executor where its loop runs; never blocks there
 * @param timer ends the intervals of conflation
 * @param clock ages snapshots and history
 * @param settings of the VPN, as they are at the moment; cheap
 * @param memory the budget that its buffers are charged to
 * @param failed is told of an error in the loop, after which the VPN must be recovered
 */
public record LiveParts(
        String vpn,
        MessageReader reader,
        LiveStore store,
        Executor executor,
        DispatchTimer timer,
        InstantSource clock,
        Supplier<VpnSettings> settings,
        MemoryBudget memory,
        Consumer<Error> failed) {}
