package io.reprise.broker.ra.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.ra.fake.TwoNodes;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user who is disabled after the login, while the session resumes its subscriptions. */
class MqttDisabledUserTest {
    private static final ObjectName ANN = ObjectName.of(ObjectKind.CLIENT_USERNAME, "ann");

    @RegisterExtension
    final TwoNodes nodes = new TwoNodes();

    private final VpnObjects objects = nodes.node(0).administration().objects();
    private final AtomicBoolean armed = new AtomicBoolean();

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theSessionKeepsCollectingMessages(int node) throws IOException {
        nodes.listenThrough(node, disablingTheUser(nodes.node(node).broker()));
        MqttPeer first = connect(node, "CONNACK 0000");
        first.subscribe("news/+", 1);
        first.disconnect();

        armed.set(true);
        connect(node, "CONNACK 0087|DISCONNECT.*|CLOSED");
        Acl.publish(nodes.node(0).vpn(), "news/while-disabled").orThrow();
        objects.delete(ANN, -1);
        MqttPeer resumed = connect(node, "CONNACK 0100");
        Acl.publish(nodes.node(0).vpn(), "news/later").orThrow();

        assertThat(resumed.receive().topic()).isEqualTo("news/while-disabled");
    }

    private MqttPeer connect(int node, String expected) throws IOException {
        MqttPeer peer = nodes.closedLater(new MqttPeer(nodes.port(node, Protocol.MQTT), 5));
        assertThat(peer.connect("device", "ann", "secret", 0, MqttPeer.PERSISTENT, "")
                        .toString())
                .matches(expected);
        return peer;
    }

    private BrokerSpi disablingTheUser(BrokerSpi broker) {
        return (BrokerSpi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BrokerSpi.class}, (proxy, method, arguments) -> {
                    if (isCalledBySubscriptions() && armed.getAndSet(false)) {
                        objects.create(ANN, ANN.kind().attributes().defaults().with(Map.of("enabled", false)));
                    }
                    try {
                        return method.invoke(broker, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static boolean isCalledBySubscriptions() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(Subscriptions.class.getName())));
    }
}
