package io.reprise.broker.engine.store;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A VPN's slots: the rows through which applications commit work in their own transactions [LOG.md L34]. No method waits for an
 * application's lock. Any thread may call them, and they fail like those of {@link VpnStore}.
 */
public interface SlotStore {
    /** The epoch of a new slot. */
    long FIRST_EPOCH = 1;

    /** @param stamp the first eight bytes of the unit; 0 if there is none */
    record Row(long id, long epoch, long sequence, long stamp) {}

    /**
     * Returns the procedure through which applications write slots. Creates or repairs it, and stores the candidate if it has no key yet.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_SUPPORTED} if the database refuses that
     */
    SlotProcedure procedure(byte[] candidateKey);

    /** Returns how many other leases should pass after a slot has changed, so that every database server has the change at its next lease. */
    int reuseDistance();

    /** Returns the key of the VPN's units. Stores the candidate if there is none yet. */
    byte[] key(byte[] candidate);

    List<Long> ids();

    /** Adds empty slots. Checks the owner's epoch. */
    void create(List<Long> ids);

    /** Reads what has been committed. Omits the slots that do not exist. */
    List<Row> read(Collection<Long> ids);

    /**
     * Raises the epoch of each slot that no transaction has locked, and returns those slots. No earlier lease of theirs can commit
     * afterwards. Checks the owner's epoch, because a former owner must not obtain a slot's new epoch [LOG.md L35].
     */
    List<Row> fence(Collection<Long> ids);

    /** Reads a slot as its latest writer left it, committed or not. Returns null if it does not exist. */
    @Nullable
    Content readUncommitted(long id);

    @SuppressWarnings("ArrayRecordComponent")
    record Content(Row row, byte @Nullable [] unit) {}

    /** Removes the unit of each slot that is not locked and has no sequence above the given one. Checks the owner's epoch. */
    void clear(Map<Long, Long> sequencesById);
}
