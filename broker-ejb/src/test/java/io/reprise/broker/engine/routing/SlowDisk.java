package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.PollWait;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a test on a broker whose commits are slow, and whose readers wait without a limit. The queue {@code q} subscribes to the topic {@code t}. */
final class SlowDisk {
    static final Duration SLOW_DISK = Duration.ofMillis(20);
    static final Duration NO_LIMIT = Duration.ofDays(1);
    static final List<TopicFilter> TOPIC = TestVpn.filters("t");
    static final int SENT = 3;

    private SlowDisk() {}

    static @Nullable Delivery poll(ConsumerSession session, boolean timed) {
        return timed ? receive(session, Duration.ofNanos(1)) : receiveNow(session);
    }

    static @Nullable Delivery pollOnce(BrokerSpi api, String queue, boolean timed) {
        try (ConsumerFlow flow = vpn(api).bind(new BindRequest(QUEUE, queue, "test"));
                ConsumerSession session = flow.openSession()) {
            return acknowledged(api, poll(session, timed));
        }
    }

    static void storeBacklog(BrokerSpi api, int messages) {
        WorkUnit unit = new WorkUnit();
        IntStream.range(0, messages).forEach(i -> unit.publish(TestVpn.message("t", "stored")));
        vpn(api).vpn().commit(unit).orThrow();
    }

    static void onOneServer(Consumer<BrokerSpi> test) {
        onOneServer((api, store) -> test.accept(api));
    }

    static void onOneServer(BiConsumer<BrokerSpi, InMemoryVpnStore> test) {
        onOneServer(PollWait.LIMITED, test);
    }

    static void onOneServer(PollWait pollWait, BiConsumer<BrokerSpi, InMemoryVpnStore> test) {
        try (InMemoryBroker broker = InMemoryBroker.start(
                InstantSource.system(),
                settings -> settings.withSendWait(NO_LIMIT).withPollWait(pollWait))) {
            run(test, broker.broker(), broker.store(Broker.DEFAULT_VPN));
        }
    }

    static void onOtherNode(Consumer<BrokerSpi> test) {
        onOtherNode((api, store) -> test.accept(api));
    }

    static void onOtherNode(BiConsumer<BrokerSpi, InMemoryVpnStore> test) {
        onOtherNode(PollWait.LIMITED, test);
    }

    static void onOtherNode(PollWait pollWait, BiConsumer<BrokerSpi, InMemoryVpnStore> test) {
        try (InMemoryCluster cluster = InMemoryCluster.start(
                2, settings -> settings.withSendWait(NO_LIMIT).withPollWait(pollWait))) {
            InMemoryCluster.Node other = cluster.node(cluster.node(0).owns(Broker.DEFAULT_VPN) ? 1 : 0);
            run(test, other.broker(), cluster.catalog().store(Broker.DEFAULT_VPN));
        }
    }

    private static void run(BiConsumer<BrokerSpi, InMemoryVpnStore> test, BrokerSpi api, InMemoryVpnStore store) {
        prepare(api);
        store.slowAppends(SLOW_DISK);
        test.accept(api, store);
        store.slowAppends(Duration.ZERO);
    }

    /** Holds the commits until the returned action runs. That action fails if a reader has waited for one of them. */
    static Runnable holdCommits(InMemoryVpnStore store) {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        store.slowAppends(released.completeOnTimeout(false, SOON_SECONDS, TimeUnit.SECONDS)::join);
        return () -> assertThat(released.complete(true))
                .as("the commits are still held")
                .isTrue();
    }

    static @Nullable Delivery acknowledged(BrokerSpi api, @Nullable Delivery delivery) {
        if (delivery != null) {
            vpn(api).vpn().submit(WorkUnit.acknowledging(delivery));
        }
        return delivery;
    }

    static void prepare(BrokerSpi api) {
        ReplayLogs.enable(administration(api));
        administration(api).createEndpoint(QUEUE, "q", queue(), TOPIC);
    }

    static EndpointSettings queue() {
        return TestVpn.queue().shared().with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true);
    }

    static MessageBuilder message() {
        return message("t");
    }

    static MessageBuilder message(String topic) {
        return Message.to(TopicName.of(topic))
                .deliveryMode(DeliveryMode.NON_PERSISTENT)
                .text("m");
    }

    static void send(BrokerSpi api, int times, MessageBuilder message) {
        for (int i = 0; i < times; i++) {
            assertThat(vpn(api).vpn().commit(WorkUnit.sending(message.build())))
                    .isInstanceOf(CommitOutcome.Admitted.class);
        }
    }

    static TestClient vpn(BrokerSpi api) {
        return TestClient.of(api);
    }

    static AdministrationSpi administration(BrokerSpi api) {
        return api.administration(Broker.DEFAULT_VPN);
    }

    static BindRequest selecting(String selector) {
        return new BindRequest(QUEUE, "q", "test", selector, Prefetch.INHERIT, RedeliveryOverride.NONE);
    }

    static ConsumerSession consume(BrokerSpi api) {
        return consume(api, "");
    }

    static ConsumerSession consume(BrokerSpi api, String selector) {
        return vpn(api).bind(selecting(selector)).openSession();
    }

    static long count(Supplier<?> next) {
        return Stream.generate(next).takeWhile(Objects::nonNull).count();
    }
}
