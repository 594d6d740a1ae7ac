package io.reprise.broker.ra.mqtt;

/** Identifies a session. A client id is unique within its VPN. */
record SessionId(String vpn, String clientId) {
    @Override
    public String toString() {
        return "MQTT session '" + clientId + "' of VPN '" + vpn + "'";
    }
}
