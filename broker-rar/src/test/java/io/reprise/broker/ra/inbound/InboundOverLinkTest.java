package io.reprise.broker.ra.inbound;

import io.reprise.broker.engine.vpn.OverLink;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Repeats suites of this package on a cluster node that does not own the VPN. */
@OverLink
@Tag("campaign")
class InboundOverLinkTest {
    @Nested
    class InboundDeliverySuite extends InboundDeliveryTest {}
}
