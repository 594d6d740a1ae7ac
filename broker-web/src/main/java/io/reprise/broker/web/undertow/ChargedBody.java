package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The body of a publish request, counted against the memory budget from when it is read until it is closed. If the
 * budget reclaims the memory, the next read throws {@code BACK_PRESSURE}. Used by the request's thread.
 */
public final class ChargedBody extends FilterInputStream {
    /** Each byte is counted twice, because the body is copied when it is complete. */
    private static final int COPIES = 2;

    /** To reclaim memory from a read that has blocked this long, the connection is dropped. Otherwise its thread would keep the data. */
    private static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Small objects are charged together, because all threads share the budget's counters. */
    private static final int CHARGE_STEP_BYTES = 16 * 1024;

    private final ClientConnection connection = ClientConnection.current();
    private final MemoryAccount memory;
    private final int copies;
    private long unchargedBytes;
    private long readBytes;
    private volatile @Nullable String shedReason;
    private volatile boolean reading;
    private volatile long readBeganNanos;

    public ChargedBody(InputStream body, MemoryBudget budget) {
        this(body, budget, COPIES);
    }

    /** @param copies how often each byte is counted */
    public ChargedBody(InputStream body, MemoryBudget budget, int copies) {
        super(body);
        this.copies = copies;
        memory = budget.open(MemoryUse.INBOUND, this::shed);
    }

    private void shed(String reason) {
        shedReason = reason;
        if (reading && System.nanoTime() - readBeganNanos > SILENCE_NANOS) {
            connection.drop();
        }
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        requireNotShed();
        readBeganNanos = System.nanoTime();
        reading = true;
        int read = super.read(into, offset, length);
        reading = false;
        readBytes += Math.max(0, read);
        memory.add((long) copies * read);
        memory.relieve();
        return read;
    }

    public long readBytes() {
        return readBytes;
    }

    /** Counts the heap of objects that are made from the body. Throws {@code BACK_PRESSURE} if the budget reclaims the memory. */
    public void charge(int heapBytes) {
        unchargedBytes += heapBytes;
        if (unchargedBytes >= CHARGE_STEP_BYTES) {
            memory.add(unchargedBytes);
            unchargedBytes = 0;
            memory.relieve();
            requireNotShed();
        }
    }

    private void requireNotShed() {
        if (shedReason != null) {
            throw new BrokerException(ErrorCode.BACK_PRESSURE, "not stored: " + shedReason);
        }
    }

    /** Stops counting bytes that have been read and are no longer in memory. */
    public void release(int bytes) {
        memory.release((long) copies * bytes);
    }

    /** The container closes the request's own stream. */
    @Override
    public void close() {
        memory.close();
    }
}
