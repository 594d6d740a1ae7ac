package io.reprise.broker.model.spi;

/**
 * The right to commit one work unit by updating a slot, a row in the broker's schema, in an application's own database
 * transaction [LOG.md L34].
 *
 * @param statement an update that must change one row. Its parameters are the sequence, the unit, the slot and the epoch
 * @param unit the encrypted work
 */
@SuppressWarnings("ArrayRecordComponent")
public record SlotLease(Id id, long epoch, long sequence, byte[] unit, String statement) {
    /** @param stamp a random number with which the unit begins, and which tells this lease from the slot's others */
    public record Id(long slot, long stamp) {}
}
