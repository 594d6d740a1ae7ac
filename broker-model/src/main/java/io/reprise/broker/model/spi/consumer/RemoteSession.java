package io.reprise.broker.model.spi.consumer;

/**
 * A session of a {@link ConsumerConnection}. The broker cannot know when a consumer in another process passes a message
 * to its application. A delivery is therefore <em>sent</em> when it is taken, and <em>open</em> until it is settled,
 * enlisted, exempted or acknowledged in a submitted work unit. The broker does not retain the content of a sent
 * delivery. Closing the session releases the open deliveries, and leaves enlisted ones with their transaction.
 */
public interface RemoteSession extends ConsumerSession {

    /**
     * Reports the consumer's current credit, so that the session can fetch that many messages if another node owns the VPN. Does not block.
     *
     * @param receive a poll if the credit lapses when no message is available, and otherwise {@link Receive#PUSH}
     */
    void request(int credit, Receive receive);

    /** Whether {@link #takeNow} returned null only because the node that owns the VPN has not answered the request yet. */
    boolean isFetching(boolean drain);
}
