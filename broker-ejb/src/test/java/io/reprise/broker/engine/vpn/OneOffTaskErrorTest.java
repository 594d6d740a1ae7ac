package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An {@code Error} in background work that an event starts, rather than a schedule, also makes the VPN recover. */
class OneOffTaskErrorTest {
    private static final Message LARGE =
            Message.to(TopicName.of("q")).bytes(new byte[600_000]).build();

    @Test
    void theVpnIsRecoveredAfterAnErrorWhileOverflowIsEvicted() {
        try (TestVpn broker = TestVpn.start(settings -> settings.withCacheBytes(0))) {
            broker.createQueue(
                    "q",
                    TestVpn.queue()
                            .with(EndpointAttributes.MAX_SPOOL_USAGE, 1L)
                            .with(EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD),
                    "q");
            broker.publish(LARGE).orThrow();
            long epoch = broker.core().store().epoch();
            broker.script.onRead(() -> {
                broker.script.onRead(() -> {});
                throw new StackOverflowError("while reading");
            });

            broker.publish(LARGE).orThrow();

            await().atMost(TestVpn.SOON).ignoreExceptions().until(() -> {
                broker.backgroundTasks.runAll();
                return broker.core().store().epoch() > epoch;
            });
        }
    }

    @Test
    void aDelayedMessageIsPublishedAfterAnErrorWhileItWasRead() {
        try (TestVpn broker = TestVpn.start(settings -> settings.withCacheBytes(0))) {
            broker.publish(delayedUntil(broker.clock.millis() + 1_000)).orThrow();
            broker.script.onRead(() -> {
                broker.script.onRead(() -> {});
                throw new StackOverflowError("while reading");
            });

            broker.clock.advance(Duration.ofSeconds(1));

            await().atMost(TestVpn.SOON).ignoreExceptions().until(() -> {
                broker.backgroundTasks.runAll();
                return broker.vpn.live().snapshot(TopicName.of("t")).isPresent();
            });
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DelayedMessages.publishDueNow", "ReplayFeeder.run"})
    void theVpnIsRecovered(String failingMethod) {
        AtomicBoolean thrown = new AtomicBoolean();
        try (InMemoryBroker engine = InMemoryBroker.start(() -> now(failingMethod, thrown), settings -> settings)) {
            ReplayLogs.enable(engine.administration());
            engine.administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("q"));
            engine.vpn().commit(WorkUnit.publishing(LARGE)).orThrow();
            long epoch = engine.store("default").epoch();

            // The VPN may already be recovering when these calls return, so their results do not matter.
            if (failingMethod.equals("ReplayFeeder.run")) {
                startReplay(engine);
            } else {
                engine.vpn().commit(WorkUnit.publishing(delayedUntil(System.currentTimeMillis() + 1_000)));
            }

            await().atMost(TestVpn.SOON).untilTrue(thrown);
            await().atMost(TestVpn.SOON).until(() -> engine.store("default").epoch() > epoch);
            assertThat(ThreadFailures.of(engine.broker()).restarts()).isPositive();
        }
    }

    private static void startReplay(InMemoryBroker engine) {
        engine.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));
    }

    private static Instant now(String failingMethod, AtomicBoolean thrown) {
        boolean called = StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.toString().contains(failingMethod + "(")));
        if (called && !thrown.getAndSet(true)) {
            throw new StackOverflowError("in " + failingMethod);
        }
        return Instant.now();
    }

    private static Message delayedUntil(long millis) {
        return Message.to(TopicName.of("t"))
                .text("a")
                .retained(true)
                .deliveryTimeMillis(millis)
                .build();
    }
}
