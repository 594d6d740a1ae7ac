package io.reprise.broker.engine.cluster;

/** The services that share a {@link Link}. The ordinal is part of the protocol. */
public enum ServiceId {
    SEND,
    DELIVERY,
    MANAGEMENT,
    LIVE,
    PEER,
    VPN,
    BODY
}
