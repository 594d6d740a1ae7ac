package io.reprise.broker.engine.live;

import io.reprise.broker.engine.deliver.DispatchTimer;
import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The dependencies of a VPN's {@link LiveEngine}.
 *
 * @param vpn the VPN's name
 * @param reader reads content that is no longer in memory
 * @param store writes to the log
 * @param executor runs the {@link LiveLoop}, which never blocks
 * @param timer ends conflation intervals
 * @param clock measures the age of retained and recent messages
 * @param settings supplies the current VPN settings; must be cheap
 * @param memory the budget that buffers count against
 * @param onError receives an error from the loop, after which the VPN must be recovered
 */
public record LiveContext(
        String vpn,
        MessageReader reader,
        LiveStore store,
        Executor executor,
        DispatchTimer timer,
        InstantSource clock,
        Supplier<VpnSettings> settings,
        MemoryBudget memory,
        Consumer<Error> onError) {}
