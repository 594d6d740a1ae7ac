package io.reprise.broker.ra.mqtt;

import io.reprise.broker.engine.fixture.OverLink;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Repeats suites of this package on a cluster node that forwards its calls to the node that owns the VPN. */
@OverLink
@Tag("system")
class MqttOverLinkTest {
    @Nested
    class MqttRetainedSuite extends MqttRetainedTest {}

    @Nested
    class StockClientSuite extends StockClientTest {}

    @Nested
    class MqttSlowSubscriberSuite extends MqttSlowSubscriberTest {}
}
