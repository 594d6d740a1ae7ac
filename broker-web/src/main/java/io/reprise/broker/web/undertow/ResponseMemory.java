package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import org.jspecify.annotations.Nullable;

/** Counts a response against the memory budget until it is written. Created on the request's thread; thread-safe. */
public final class ResponseMemory {
    private final ClientConnection connection = ClientConnection.current();
    private final MemoryAccount account;
    private volatile @Nullable String shedReason;
    private volatile boolean writing;

    public ResponseMemory(MemoryBudget budget) {
        account = budget.open(MemoryUse.UNSETTLED, this::shed);
        ClientConnection.afterResponse(account::close);
    }

    private void shed(String reason) {
        shedReason = reason;
        if (writing) {
            connection.drop();
        }
    }

    /** Reserves memory for the messages. Throws BACK_PRESSURE if the budget has reclaimed the response's memory. */
    public void chargeMessages(long bytes) {
        account.add(bytes);
        account.relieve();
        if (shedReason != null) {
            throw new BrokerException(ErrorCode.BACK_PRESSURE, "the response was abandoned: " + shedReason);
        }
    }

    /** Reserves memory for the finished body and returns it. From now on, reclaiming it closes the connection. */
    public byte[] chargeBody(byte[] body) {
        writing = true;
        account.add(body.length);
        account.relieve();
        return body;
    }
}
