package io.reprise.broker.model.delivery;

import org.jspecify.annotations.Nullable;

/**
 * A read-only cursor over an endpoint's messages, in delivery order. Browsing does not consume, count or lock messages.
 * It includes messages in flight, and may or may not reflect concurrent changes. One thread at a time may use it.
 */
public interface Browse {
    /**
     * Returns the next message.
     *
     * @return null at the end; a later call returns messages that have arrived since
     * @throws io.reprise.broker.model.error.BrokerException if the database is unavailable or the VPN is not served;
     *     the call can be retried
     */
    @Nullable
    StoredMessage next();
}
