package io.reprise.broker.web.receive;

import io.reprise.broker.model.endpoint.EndpointKind;

/** Identifies a consumer by a random, unguessable id. Only the user who created it may use it. */
record ConsumerKey(String vpn, EndpointKind kind, String endpoint, String id, String user) {
    @Override
    public String toString() {
        return id + " of '" + user + "' on " + kind.text() + " '" + endpoint + "' of VPN '" + vpn + "'";
    }
}
