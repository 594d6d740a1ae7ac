package io.reprise.broker.model.spi.transfer;

import io.reprise.broker.model.management.EndpointView;
import org.jspecify.annotations.Nullable;

/**
 * What a durable endpoint stores.
 *
 * @param messages includes those on its staging queue
 * @param hiddenMessages those that prepared transactions will add, or that a replay keeps out of the backlog
 * @param staged whether its new messages go to a staging queue
 * @param subscriber see {@link Transfers#noteSubscriber}; null if it is not known
 */
public record EndpointBacklog(
        EndpointView endpoint,
        long messages,
        long hiddenMessages,
        boolean staged,
        @Nullable SubscriberText subscriber) {
    public EndpointKey key() {
        return new EndpointKey(endpoint.kind(), endpoint.name());
    }

    public EndpointBacklog withSubscriber(SubscriberText text) {
        return new EndpointBacklog(endpoint, messages, hiddenMessages, staged, text);
    }

    public long allMessages() {
        return messages + hiddenMessages;
    }
}
