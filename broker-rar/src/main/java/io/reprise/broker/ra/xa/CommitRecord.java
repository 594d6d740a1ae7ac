package io.reprise.broker.ra.xa;

/**
 * The record that the transaction manager logs when a fault interrupts the commit of a shared transaction [WILDFLY.md 49]. Use it only
 * after the transaction has ended.
 */
public interface CommitRecord {
    /**
     * Returns whether there is a record, and the slot alone decides it: the transaction had no resource but its branch and the datasource.
     * Recovery may need any other record.
     */
    boolean awaitsSlot();

    /** Returns whether the record is gone. */
    boolean delete();
}
