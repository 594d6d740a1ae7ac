package io.reprise.broker.engine.store;

/** Shows other brokers that the owner of a VPN is alive [LOG.md L10]. Thread-safe. */
interface Liveness {
    /** See {@link VpnStore#verifyOwnership}. */
    boolean renew();

    /** Lets another broker take over at once. */
    void release();
}
