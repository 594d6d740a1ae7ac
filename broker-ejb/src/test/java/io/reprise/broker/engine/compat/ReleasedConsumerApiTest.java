package io.reprise.broker.engine.compat;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.model.testing.Waits.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.consumer.DeliveryHandler;
import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.consumer.Receiver;
import io.reprise.broker.model.consumer.RemoteConnection;
import io.reprise.broker.model.consumer.RemoteReceiver;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.delivery.ForwardingFlow;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.MessageVpn;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The deprecated consumer types behave on the real engine as they did in earlier versions. */
@SuppressWarnings("deprecation")
class ReleasedConsumerApiTest {

    private final InMemoryBroker broker = InMemoryBroker.start();
    private final MessageVpn vpn = broker.vpn();

    @BeforeEach
    void createQueue() {
        broker.administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "q",
                        EndpointSettings.clientCreated(EndpointKind.QUEUE).with(Map.of("accessType", "non-exclusive")),
                        List.of(TopicFilter.of("q")));
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void sessionReleaseCountsAnAttemptAndGiveBackDoesNot() {
        publish("a");
        DeliverySession session = bind().openSession();

        session.giveBack(requireNonNull(session.receive(SOON)));
        Delivery second = requireNonNull(session.receive(SOON));
        session.release(second);
        Delivery third = requireNonNull(session.receive(SOON));

        assertThat(List.of(describe(second), describe(third))).containsExactly("a:1", "a:2");
    }

    @Test
    void flowReportsWhyItEnded() {
        Flow flow = bind();
        flow.openSession();
        assertThat(flow.endReason()).isEmpty();

        broker.administration().deleteEndpoint(EndpointKind.QUEUE, "q");

        soon().until(() -> flow.end().isPresent());
        assertThat(flow.endReason())
                .isNotEmpty()
                .isEqualTo(flow.end().orElseThrow().reason());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void receiverReleaseIsUncountedAndFailIsCounted(boolean applicationSession) throws InterruptedException {
        publish("a");
        Flow flow = bind();
        DeliverySession session = applicationSession ? decorated(flow.openSession()) : flow.openSession();
        Events events = new Events();
        Receiver receiver = Receiver.of(vpn, flow, session, ForkJoinPool.commonPool(), events);

        for (Outcome outcome : List.of(Outcome.RELEASE, Outcome.FAIL)) {
            receiver.addCredit(1);
            long token = events.expect("a:1");
            assertThat(receiver.present(token)).isTrue();
            receiver.settle(token, outcome).await().orThrow();
        }
        receiver.addCredit(3);
        receiver.drain();

        events.expect("a:2");
        events.expect("drained 2");
    }

    @Test
    void remoteReceiverDrainsMoreThanOneWindowAndThenReportsIdle() throws InterruptedException {
        String large = "x".repeat(100_000);
        publish(large, large, large, large, "last");
        Events events = new Events();
        RemoteReceiver receiver = connect().attach(bind(), events);

        receiver.addCredit(7);
        receiver.drain();

        for (int i = 0; i < 4; i++) {
            events.expect(large + ":1");
        }
        events.expect("last:1");
        events.expect("drained 2");
        events.idle = false;
        receiver.addCredit(1);
        soon().until(() -> events.idle);
    }

    @Test
    void withholdEnlistAndExemptWorkOnAWrappedFlow() throws InterruptedException {
        publish("withheld", "enlisted", "exempt", "open");
        Events events = new Events();
        RemoteConnection connection = connect();
        RemoteReceiver receiver = connection.attach(new ForwardingFlow(bind()) {}, events);
        receiver.addCredit(10);

        receiver.withhold(events.expect("withheld:1"));
        assertThat(receiver.enlist(events.expect("enlisted:1"))).isNotNull();
        receiver.exempt(events.expect("exempt:1"));
        events.expect("open:1");
        connection.lost();

        DeliverySession other = bind().openSession();
        assertThat(Stream.generate(() -> requireNonNull(other.receive(SOON))).limit(4))
                .map(ReleasedConsumerApiTest::describe)
                .containsExactlyInAnyOrder("withheld:1", "enlisted:2", "exempt:1", "open:1?");
    }

    @Test
    void remoteDeliveryFailsWhenItsHandlerThrows() throws InterruptedException {
        publish("a", "b");
        Events events = new Events() {
            @Override
            public void onDelivery(Delivery delivery) {
                if (describe(delivery).equals("a:1")) {
                    throw new IllegalStateException("handler");
                }
                super.onDelivery(delivery);
            }
        };

        connect().attach(bind(), events).addCredit(1);

        events.expect("error handler");
        events.expect("a:2");
    }

    private Flow bind() {
        return vpn.bind(new BindRequest(EndpointKind.QUEUE, "q", "test"));
    }

    private RemoteConnection connect() {
        return vpn.openRemoteConnection(ForkJoinPool.commonPool());
    }

    private void publish(String... texts) {
        for (String text : texts) {
            vpn.commit(WorkUnit.publishing(
                            Message.to(TopicName.of("q")).text(text).build()))
                    .orThrow();
        }
    }

    private static DeliverySession decorated(DeliverySession session) {
        return (DeliverySession) Proxy.newProxyInstance(
                DeliverySession.class.getClassLoader(),
                new Class<?>[] {DeliverySession.class},
                (proxy, method, arguments) -> method.invoke(session, arguments));
    }

    /** Returns {@code text:count}, with {@code ?} if a consumer may have seen the message in an uncounted attempt. */
    private static String describe(Delivery delivery) {
        return new String(delivery.message().body(), StandardCharsets.UTF_8) + ":" + delivery.deliveryCount()
                + (delivery.doubted() ? "?" : "");
    }

    private static class Events implements DeliveryHandler {

        private record Event(String text, long token) {}

        private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
        volatile boolean idle;

        /** Waits for the next event, and returns its delivery's token. */
        long expect(String text) throws InterruptedException {
            Event next = requireNonNull(events.poll(SOON.toSeconds(), TimeUnit.SECONDS), "no event");
            assertThat(next.text()).isEqualTo(text);
            return next.token();
        }

        @Override
        public void onDelivery(Delivery delivery) {
            events.add(new Event(describe(delivery), delivery.token()));
        }

        @Override
        public void onDrained(int unusedCredit) {
            events.add(new Event("drained " + unusedCredit, Delivery.NO_TOKEN));
        }

        @Override
        public void onError(RuntimeException cause) {
            events.add(new Event("error " + cause.getMessage(), Delivery.NO_TOKEN));
        }

        @Override
        public void onEnd(FlowEnd end) {
            events.add(new Event("ended", Delivery.NO_TOKEN));
        }

        @Override
        public void onIdle() {
            idle = true;
        }
    }
}
