package io.reprise.broker.ra.amqp;

import io.reprise.broker.engine.fixture.OverLink;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Repeats suites of this package on a cluster node that forwards its calls to the node that owns the VPN. */
@OverLink
@Tag("system")
class AmqpOverLinkTest {
    @Nested
    class RemoteQueueSuite extends RemoteQueueTest {}

    @Nested
    class RemoteTopicSuite extends RemoteTopicTest {}

    @Nested
    class LinkProtocolSuite extends LinkProtocolTest {}

    @Nested
    class ConformanceSuite extends ConformanceTest {}

    @Nested
    class ClientKeysSuite extends ClientKeysTest {}
}
