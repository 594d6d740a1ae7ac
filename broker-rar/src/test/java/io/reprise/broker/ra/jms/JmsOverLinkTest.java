package io.reprise.broker.ra.jms;

import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.ra.jms.options.DestinationOptionsTest;
import io.reprise.broker.ra.jms.session.AcknowledgingTest;
import io.reprise.broker.ra.jms.session.ListenerTest;
import io.reprise.broker.ra.jms.session.ReceivingTest;
import io.reprise.broker.ra.jms.session.TransactedSessionTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Repeats suites of this package on a cluster node that forwards its calls to the node that owns the VPN. */
@OverLink
@Tag("system")
class JmsOverLinkTest {
    @Nested
    class AcknowledgingSuite extends AcknowledgingTest {}

    @Nested
    class BrowsingSuite extends BrowsingTest {}

    @Nested
    class DurableSubscriptionSuite extends DurableSubscriptionTest {}

    @Nested
    class DestinationOptionsSuite extends DestinationOptionsTest {}

    @Nested
    class LargeMessageSuite extends LargeMessageTest {}

    @Nested
    class ListenerSuite extends ListenerTest {}

    @Nested
    class MissingDestinationSuite extends MissingDestinationTest {}

    @Nested
    class NonDurableConsumerSuite extends NonDurableConsumerTest {}

    @Nested
    class ReceivingSuite extends ReceivingTest {}

    @Nested
    class TemporaryDestinationSuite extends TemporaryDestinationTest {}

    @Nested
    class TransactedSessionSuite extends TransactedSessionTest {}
}
