package io.reprise.broker.ra.mqtt;

import io.reprise.broker.ra.wire.WireContext;

/** The objects that the components of a connected session share. */
record SessionContext(Client client, SessionStore store, Session executor, WireContext wire, SessionQueues queues) {
    /** Whether the session outlives this connection, so that packet ids must be stored. */
    boolean isPersistent() {
        return client.request().expirySeconds() > 0;
    }

    long nowMillis() {
        return wire.clock().millis();
    }
}
