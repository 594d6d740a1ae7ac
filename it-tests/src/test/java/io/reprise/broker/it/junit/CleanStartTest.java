package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import jakarta.jms.Topic;
import java.time.Duration;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CleanStartTest extends KitFixture {

    /** Each repetition checks that nothing of the one before is left, and then leaves all of it. */
    @RepeatedTest(2)
    void nothingOfAnEarlierTestRemains(Broker api) {
        broker.assertNothingLeft(Duration.ZERO);
        assertThat(broker.assertThatMessage().bodies()).isEmpty();
        assertThat(broker.snapshot("prices/tea")).isEmpty();
        assertThat(api.vpnNames()).containsExactly("default");
        assertThat(api.administration("default").replayLog().after(0, 10)).isEmpty();
        assertThat(api.vpn("default").live().statistics().cachedMsgs()).isZero();
        broker.advance(Duration.ofDays(2));
        assertThat(broker.snapshot("prices/later")).isEmpty();

        broker.createQueue("extra", "prices/>");
        // Fails if it is still there.
        api.administration("default")
                .objects()
                .create(
                        ObjectName.of(ObjectKind.CLIENT_USERNAME, "revoked"),
                        ObjectKind.CLIENT_USERNAME.attributes().defaults());
        api.createVpn(VpnName.of("other"), VpnSettings.DEFAULTS);
        context.createProducer()
                .setProperty("_AMQ_DUPL_ID", "a")
                .setProperty("JMS_Reprise_PublisherId", "p")
                .setProperty("JMS_Reprise_PublisherSequence", 1L)
                .send(orders, "in flight");
        receiveInTransaction("in flight");
        Topic later = context.createTopic("prices/later");
        context.createProducer().setProperty("JMS_Reprise_Retained", true).send(context.createTopic("prices/tea"), "4");
        context.createProducer()
                .setProperty("JMS_Reprise_Retained", true)
                .setDeliveryDelay(HOUR.toMillis())
                .send(later, "5");
        context.createSharedDurableConsumer(later, "subscription");
        broker.startReplay("extra", broker.now().minus(HOUR));
        broker.failNextCommit();
        broker.deliverNextMessageTwice();
    }

    @Nested
    class InANestedClass {
        @RepeatedTest(2)
        void outerDefinitionsHoldAndMessagesAreGone() {
            assertThat(poll()).isNull();

            broker.sendToQueue("orders", "1");
        }
    }

    @Test
    @Tag("bench")
    void takesLessThan200Milliseconds() {
        BrokerDriver driver = new BrokerExtension.Embedded().environment().driver();

        assertThat(CleanStartTimes.slowest(broker, driver::beginTest)).isLessThan(Duration.ofMillis(200));
    }
}
