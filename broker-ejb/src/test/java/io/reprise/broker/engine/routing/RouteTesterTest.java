package io.reprise.broker.engine.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RouteTesterTest {

    private final TestVpn broker = TestVpn.start();

    @AfterEach
    void close() {
        broker.close();
    }

    private List<String> routes(String topic) {
        return broker.administration.testRoute(TopicName.of(topic)).stream()
                .map(route -> route.endpointName() + " " + route.outcome().text() + " [" + route.subscription() + "]"
                        + route.divertedTo())
                .toList();
    }

    private void divert(String name, String target, String selector, boolean exclusive) {
        broker.administration
                .objects()
                .create(
                        ObjectName.of(ObjectKind.DIVERT, name),
                        ObjectKind.DIVERT
                                .attributes()
                                .defaults()
                                .with(Map.of(
                                        "enabled",
                                        true,
                                        "sourceTopic",
                                        "in",
                                        "targetTopic",
                                        target,
                                        "selector",
                                        selector,
                                        "exclusive",
                                        exclusive)));
    }

    @Test
    void listsReceiversThenTheEndpointsThatNearlyGetTheMessage() {
        broker.createQueue("all", "orders/>");
        broker.createQueue("picky", TestVpn.queue().with(Map.of("selector", "vip = TRUE")), "orders/*");
        broker.createQueue("closed", TestVpn.queue().with(Map.of("ingressEnabled", false)), "orders/eu");
        broker.createQueue("not-eu", "orders/>", "!orders/eu");
        broker.createQueue("typo", "orders/> ");
        broker.createQueue("other", "invoices/>", " invoices/eu");

        assertThat(routes("orders/eu"))
                .containsExactly(
                        "all receives [orders/>]",
                        "picky conditional [orders/*]",
                        "closed refuses [orders/eu]",
                        "not-eu excluded [!orders/eu]",
                        "typo near-miss [orders/> ]");
        assertThat(broker.spooled("all")).isZero();
        assertThat(routes("nothing")).isEmpty();
    }

    @Test
    void aQueueIsReachedByItsNameUntilItIsFull() {
        broker.createQueue("q", TestVpn.queue().with(Map.of("maxMsgSpoolUsage", 1)));
        Message large =
                Message.to(TopicName.queueTopic("q")).bytes(new byte[400_000]).build();

        broker.publish(large).orThrow();
        assertThat(routes("#P2P/QUE/q")).containsExactly("q receives []");
        broker.publish(large).orThrow();
        assertThat(routes("#P2P/QUE/q")).containsExactly("q refuses []");

        assertThat(broker.publish(large)).isInstanceOf(CommitOutcome.Rejected.class);
        assertThatThrownBy(() -> routes("#P2P/QUE/missing")).hasMessageContaining("does not exist");
    }

    @Test
    void followsDivertsAndSaysWhenTheirSelectorsDecide() {
        broker.createQueue("source", "in");
        broker.createQueue("audit", "copy");
        broker.createQueue("vip", "fast");

        divert("copy", "copy", "", false);
        assertThat(routes("in")).containsExactly("audit receives [copy]copy", "source receives [in]");

        divert("vip", "fast", "vip = TRUE", true);
        assertThat(routes("in"))
                .containsExactly(
                        "audit conditional [copy]copy", "source conditional [in]", "vip conditional [fast]fast");

        divert("always", "fast", "", true);
        assertThat(routes("in")).containsExactly("vip receives [fast]fast", "source excluded [in]");
    }

    @Test
    void aQueueThatMakesRoomIsNeverFull() {
        broker.createQueue("latest", TestVpn.queue().with(Map.of("maxMsgSpoolUsage", 0)), "t");
        broker.createQueue(
                "ring", TestVpn.queue().with(Map.of("maxMsgSpoolBytes", 2_000, "overflowPolicy", "discardOld")), "t");
        broker.publish("t", "m".repeat(1_500)).orThrow();

        assertThat(routes("t")).containsExactly("latest receives [t]", "ring receives [t]");
    }
}
