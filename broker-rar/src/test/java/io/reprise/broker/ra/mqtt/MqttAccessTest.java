package io.reprise.broker.ra.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.vpn.Caller;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages on an MQTT queue that its subscriber may not read. */
class MqttAccessTest extends MqttFixture {
    private static final Caller ANN = Caller.client(VPN, ClientIdentity.inServer("ann"));

    private void allowOnlyOpenTopics() {
        define("'aclProfiles':[{'aclProfileName':'p','clientConnectDefaultAction':'allow',"
                + "'subscribeTopicExceptions':[{'subscribeTopicException':'open/>'}]}],"
                + "'clientUsernames':[{'clientUsername':'ann','enabled':true,'aclProfileName':'p'}]");
    }

    private void publish(String topic) {
        Acl.publish(engine.vpn(), topic).orThrow();
    }

    @ParameterizedTest
    @CsvSource({"$share/g/open/+, secret/x", "open/+, secret/x", "$share/g/open/+, open/other/x"})
    void aDivertedMessageIsSentOnlyIfItsOwnTopicMatches(String filter, String source) throws IOException {
        allowOnlyOpenTopics();
        define("'diverts':[{'divertName':'d','enabled':true,'sourceTopic':'" + source + "','targetTopic':'open/x'}]");
        MqttPeer subscriber = clean("sub");
        subscriber.subscribe(filter, 1);

        publish(source);
        publish("open/y");

        assertThat(subscriber.receive()).hasToString("open/y q1 x");
    }

    @Test
    void theBacklogOfALostRightIsRefusedOnOtherProtocols() throws IOException {
        MqttPeer before = persistent("sub");
        before.subscribe("open/+", 1);
        before.subscribe("secret/+", 1);
        before.disconnect();
        List.of("open/1", "open/2", "secret/1", "open/3").forEach(this::publish);
        allowOnlyOpenTopics();
        String receiveMaximumOfOne = "21 0001";
        MqttPeer brief = connect(5, "sub", 0, MqttPeer.PERSISTENT + receiveMaximumOfOne);
        brief.read();
        brief.disconnect();
        String queue = SessionQueues.nameOf("sub");
        RedeliverySpi redelivery = engine.broker().redelivery();

        Acl.assertDenied(() -> redelivery.bindFlow(ANN, new BindRequest(EndpointKind.QUEUE, queue, "http")));
        Acl.assertDenied(() -> redelivery.browse(ANN, EndpointKind.QUEUE, queue, ""));

        assertThat(persistent("sub").receive(3)).containsExactly("open/1 q1 dup x", "open/2 q1 x", "open/3 q1 x");
        eventually(() -> queueOf("sub").spooledMsgCount() == 0);
    }

    @Test
    void anInterruptedDeliveryOfALostRightIsReleasedAndNotSentAgain() throws IOException {
        MqttPeer before = persistent("sub");
        before.subscribe("secret/+", 2);
        publish("secret/1");
        before.read();
        before.disconnect();

        allowOnlyOpenTopics();

        assertThat(persistent("sub").read()).hasToString("PUBREL");
    }
}
