package io.reprise.broker.engine.vpn;

/** The same rules for a client on a node that does not own the VPN. */
@OverLink
class LinkedLiveTimingTest extends LiveTimingTest {}
