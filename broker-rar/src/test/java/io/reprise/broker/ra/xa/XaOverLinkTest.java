package io.reprise.broker.ra.xa;

import io.reprise.broker.engine.fixture.OverLink;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Repeats suites of this package on a cluster node that forwards its calls to the node that owns the VPN. */
@OverLink
@Tag("system")
class XaOverLinkTest {
    @Nested
    class OverlappedCommitSuite extends OverlappedCommitTest {}

    @Nested
    class NarayanaSuite extends NarayanaTest {}

    @Nested
    class RecoveryOfAllVpnsSuite extends RecoveryOfAllVpnsTest {}

    @Nested
    class VpnXaResourceSuite extends VpnXaResourceTest {}
}
