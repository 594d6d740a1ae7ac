package io.reprise.broker.ra.mqtt;

/** A client id is unique within its VPN. */
record SessionId(String vpn, String clientId) {
    /** Safe for the log. */
    @Override
    public String toString() {
        return "MQTT session '" + clientId.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?") + "' of VPN '" + vpn + "'";
    }
}
