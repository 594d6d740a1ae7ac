package io.reprise.broker.web.receive;

import io.reprise.broker.model.endpoint.EndpointKind;

/**
 * Identifies a consumer and its owner.
 *
 * @param id a random, unguessable id
 * @param user the user who created the consumer, and the only one who may use it
 */
record ConsumerKey(String vpn, EndpointKind kind, String endpoint, String id, String user) {
    @Override
    public String toString() {
        return id + " of '" + user + "' on " + kind.text() + " '" + endpoint + "' of VPN '" + vpn + "'";
    }
}
