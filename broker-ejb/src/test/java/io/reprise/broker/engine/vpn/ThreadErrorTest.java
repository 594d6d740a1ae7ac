package io.reprise.broker.engine.vpn;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.HealthCheck;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that work which fails with an {@code Error} is restarted, or that the broker reports that it is not alive. */
class ThreadErrorTest {
    /** The names of classes in which the next call to the clock throws. */
    private final Queue<String> failingClasses = new ConcurrentLinkedQueue<>();

    private final InMemoryBroker engine = InMemoryBroker.start(this::now, settings -> settings);
    private final ThreadFailures failures = ThreadFailures.of(engine.broker());

    private Instant now() {
        String failingClass = failingClasses.peek();
        if (failingClass != null
                && Arrays.stream(new Throwable().getStackTrace())
                        .anyMatch(frame -> frame.getClassName().endsWith("." + failingClass))
                && failingClasses.remove(failingClass)) {
            throw new OutOfMemoryError("in " + failingClass);
        }
        return Instant.now();
    }

    @BeforeEach
    void storeOneMessage() {
        engine.administration()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "q",
                        EndpointSettings.clientCreated(EndpointKind.QUEUE),
                        List.of(TopicFilter.of("t")));
        publish().orThrow();
    }

    @AfterEach
    void stop() {
        engine.close();
    }

    private CommitOutcome publish() {
        return engine.vpn()
                .commit(WorkUnit.publishing(
                        Message.to(TopicName.of("t")).text("a").build()));
    }

    private LiveSubscription subscribe(Runnable ready) {
        return engine.vpn()
                .live()
                .subscribe(
                        LiveRequest.of(List.of(TopicFilter.ofDirectSubscriber("t")), new LiveStart.Nothing(), "s"),
                        ready);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(SOON).ignoreExceptions().until(condition);
    }

    private void assertRecovers(long epochBefore) {
        // The publish comes last, because an earlier one could still succeed in the old epoch.
        until(() -> {
            boolean reopened =
                    failingClasses.isEmpty() && engine.store("default").epoch() > epochBefore;
            return publish() instanceof CommitOutcome.Stored && reopened;
        });
        assertThat(engine.administration()
                        .endpointStatistics(EndpointKind.QUEUE, "q")
                        .spooledMsgCount())
                .isGreaterThanOrEqualTo(2);
        assertThat(failures.restarts()).isPositive();
        assertThat(engine.broker().health()).allMatch(HealthCheck::up);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Committer", "LiveState", "SnapshotSweeper"})
    void theVpnIsRecoveredAndItsSubscribersEnd(String failingClass) {
        long epoch = engine.store("default").epoch();
        LiveSubscription subscriber = subscribe(() -> {});

        failingClasses.add(failingClass);

        assertRecovers(epoch);
        assertThat(subscriber.endReason()).isNotEmpty();
    }

    @Test
    void recoveryThatThrowsAnErrorIsRepeated() {
        long epoch = engine.store("default").epoch();

        failingClasses.addAll(List.of("Committer", "VpnSupervisor"));

        assertRecovers(epoch);
    }

    @Test
    void livenessCheckFailsIfAVpnCannotBeShutDown() {
        AtomicBoolean armed = new AtomicBoolean();
        LiveSubscription subscriber = subscribe(() -> {
            if (armed.get()) {
                throw new OutOfMemoryError("while ending");
            }
        });
        until(() -> subscriber.poll() != null);
        armed.set(true);

        engine.reopen("default");

        assertThat(failures.check())
                .hasValueSatisfying(check -> assertThat(check.detail()).contains("VPN 'default'"));
        assertThat(engine.broker().health()).anyMatch(check -> !check.up());
    }

    @Test
    void aPeriodicTaskRunsAgain() {
        AtomicInteger runs = new AtomicInteger();
        try (ThreadPools pools = new ThreadPools(Thread::new)) {
            var unused = pools.start("test", 1)
                    .scheduleAtFixedRate(
                            () -> {
                                if (runs.incrementAndGet() == 1) {
                                    throw new OutOfMemoryError("first run");
                                }
                            },
                            0,
                            1,
                            TimeUnit.MILLISECONDS);

            until(() -> runs.get() > 1);
        }
    }
}
