package io.reprise.broker.web;

import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.spi.memory.SharedBytes;

/**
 * Exceeds a broker's memory budget until it is closed, so that the broker disconnects every client that holds memory.
 */
public final class MemoryShortage implements AutoCloseable {
    private final MemoryAccount account;
    private final SharedBytes everything;

    public MemoryShortage(BrokerSpi broker) {
        this(broker, -MemoryBudget.of(broker).limitBytes());
    }

    /** Leaves part of the budget, so that only a client that needs more is disconnected. */
    public MemoryShortage(BrokerSpi broker, long freeBytes) {
        MemoryBudget budget = MemoryBudget.of(broker);
        account = budget.open(MemoryUse.LIVE, reason -> {});
        everything = new SharedBytes(budget.limitBytes() - freeBytes);
        account.hold(everything);
    }

    /** Waits until clients hold memory for the given use, and makes the broker disconnect them. */
    public static void shed(BrokerSpi broker, MemoryUse use) {
        MemoryBudget budget = MemoryBudget.of(broker);
        await().until(() -> budget.usedBytes(use) > 0);
        await().until(() -> {
            try (MemoryShortage shortage = new MemoryShortage(broker)) {
                shortage.account.relieve();
            }
            return budget.shedClients(use) > 0;
        });
    }

    @Override
    public void close() {
        account.drop(everything, false);
        account.close();
    }
}
