package io.reprise.broker.engine.compat;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.Replays;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.MessageVpn;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The interfaces of the public API, including their deprecated methods, work on the real engine. */
@SuppressWarnings("deprecation")
class BrokerAdapterTest {
    private static final Message MESSAGE =
            Message.to(TopicName.of("t")).text("text").build();
    private static final BindRequest BIND = new BindRequest(QUEUE, "q", "consumer");

    private final InMemoryBroker engine = InMemoryBroker.start();
    private final Broker broker = engine.api();
    private final MessageVpn vpn = broker.vpn(Broker.DEFAULT_VPN);
    private final VpnAdministration administration = broker.administration(Broker.DEFAULT_VPN);

    @BeforeEach
    void createQueue() {
        vpn.endpoints().createEndpoint(QUEUE, "q", EndpointSettings.clientCreated(QUEUE), List.of(TopicFilter.of("t")));
    }

    @AfterEach
    void close() {
        engine.close();
    }

    @Test
    void vpnApiBrowsesAndConsumesThroughTheSingletons() throws InterruptedException {
        long msgId = publish();

        assertThat(Objects.requireNonNull(vpn.browse(QUEUE, "q", "").next()).msgId())
                .isEqualTo(msgId);
        assertThat(consume().msgId()).isEqualTo(msgId);
        assertThat(administration.messages(QUEUE, "q").count()).isZero();
    }

    @Test
    void aNamedVpnKeepsTheAccessRulesOfItsClient() {
        MessageVpn stranger = broker.vpn(Broker.DEFAULT_VPN, ClientIdentity.inServer("stranger"))
                .named("name");
        MessageVpn connected =
                broker.routing().connect(Caller.client(Broker.DEFAULT_VPN, ClientIdentity.inServer("stranger")));

        for (MessageVpn client : List.of(stranger, connected)) {
            assertRefused(() -> client.bind(BIND), ErrorCode.ACCESS_DENIED);
            assertRefused(() -> client.browse(QUEUE, "q", ""), ErrorCode.ACCESS_DENIED);
            assertRefused(() -> client.endpoints().deleteEndpoint(QUEUE, "q"), ErrorCode.ACCESS_DENIED);
        }
    }

    @Test
    void theAdministrationReplaysThroughTheReplaySingleton() throws InterruptedException {
        administration.createReplayLog(
                "log",
                ReplayLogSettings.DEFAULTS.with(
                        Map.of("ingressEnabled", true, "egressEnabled", true, "maxSpoolUsage", 10)));
        long msgId = publish();
        consume();
        Replays replays = administration.replays();

        replays.start(QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));

        assertThat(consume().msgId()).isEqualTo(msgId);
        InMemoryCluster.soon().until(() -> replays.status(QUEUE, "q").state() == ReplayState.COMPLETE);
        assertRefused(() -> replays.cancel(QUEUE, "q"), ErrorCode.REPLAY_NOT_RUNNING);
    }

    @Test
    void defaultOpenPublisherWorksOnAnApplicationsOwnImplementation() {
        InvocationHandler handler = (proxy, method, arguments) -> method.isDefault()
                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                : method.invoke(vpn, arguments);
        MessageVpn own = (MessageVpn)
                Proxy.newProxyInstance(MessageVpn.class.getClassLoader(), new Class<?>[] {MessageVpn.class}, handler);

        own.openPublisher(Runnable::run)
                .submit(WorkUnit.publishing(MESSAGE))
                .await()
                .orThrow();

        assertThat(administration.purge(QUEUE, "q")).isOne();
    }

    private long publish() {
        return vpn.commit(WorkUnit.publishing(MESSAGE)).orThrow().firstMsgId();
    }

    private Delivery consume() throws InterruptedException {
        try (Flow flow = vpn.bind(BIND)) {
            Delivery delivery = Objects.requireNonNull(flow.openSession().receive(Duration.ofMinutes(1)));
            vpn.commit(WorkUnit.acknowledging(delivery)).orThrow();
            return delivery;
        }
    }

    private static void assertRefused(ThrowingCallable call, ErrorCode code) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}
