package io.reprise.broker.model.spi;

/**
 * The right to commit one work unit by updating a slot, a row in the broker's schema, in an application's own database
 * transaction [LOG.md L34].
 *
 * @param unit the encrypted work
 * @param statement the call of the procedure that updates slots
 * @param token proves to that procedure that the broker has granted this slot, epoch and sequence [LOG.md L36]
 */
@SuppressWarnings("ArrayRecordComponent")
public record SlotLease(Id id, long epoch, long sequence, byte[] unit, String statement, String token) {
    /** @param stamp a random number with which the unit begins, and which tells this lease from the slot's others */
    public record Id(long slot, long stamp) {}

    /** Returns the statement's arguments. It changes no row if the slot has been fenced, written or deleted. */
    public Object[] arguments() {
        return new Object[] {id.slot(), epoch, sequence, token, unit};
    }
}
