package io.reprise.broker.ra.artemis;

/**
 * A queue of Artemis at one moment.
 *
 * @param subscription whether it is a subscription on the topic that is its address
 * @param filter empty for none
 * @param messages includes those that are scheduled, paged or being delivered
 */
public record ArtemisQueue(
        long id,
        String name,
        String address,
        boolean subscription,
        boolean durable,
        String filter,
        long messages,
        int consumers) {}
