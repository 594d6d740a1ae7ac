package io.reprise.broker.engine.deliver.failure;

/**
 * An estimate of which messages can be dead-lettered from an endpoint now. The VPN's commit thread makes the actual decision.
 *
 * @param freeBytes the free space of the dead message queue; negative if it accepts nothing
 * @param freeMessages how many more dead letters the heap has room for
 * @param deletesIneligible whether messages that are not eligible for that queue are deleted
 */
public record DeadLetterCapacity(long freeBytes, long freeMessages, long maxMessageBytes, boolean deletesIneligible) {
    public boolean admits(long sizeBytes, boolean eligible) {
        return (deletesIneligible && !eligible)
                || (freeMessages > 0 && sizeBytes <= Math.min(freeBytes, maxMessageBytes));
    }

    DeadLetterCapacity minus(long messages, long sizeBytes) {
        return new DeadLetterCapacity(
                freeBytes - sizeBytes, freeMessages - messages, maxMessageBytes, deletesIneligible);
    }
}
