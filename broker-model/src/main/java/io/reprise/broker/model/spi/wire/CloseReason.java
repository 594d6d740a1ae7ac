package io.reprise.broker.model.spi.wire;

import java.util.Locale;

/** Why a listener's connection ended. */
public enum CloseReason {
    CLIENT_CLOSED,
    /** The socket closed without the protocol's closing handshake. */
    CONNECTION_LOST,
    PROTOCOL_ERROR,
    LIMIT_EXCEEDED,
    TIMEOUT,
    /** The credentials were wrong, or the right to connect is missing or was revoked. */
    LOGIN_REFUSED,
    /** The server is suspended, or the VPN is not served. */
    UNAVAILABLE,
    TAKEN_OVER,
    ADMINISTRATOR,
    SHUTDOWN,
    INTERNAL_ERROR;

    /** Returns the name used in logs and metrics. */
    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
