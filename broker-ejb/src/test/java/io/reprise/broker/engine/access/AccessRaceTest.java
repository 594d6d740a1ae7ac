package io.reprise.broker.engine.access;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Grants and revokes permissions continuously while eight threads publish and consume. */
class AccessRaceTest {
    private static final int DEFAULT_FLIPS = 100;
    private static final int THREADS = 4;

    private final TestVpn broker = TestVpn.start(TestVpn::withTimedMarks);
    private final Acl acl = new Acl(broker);
    /** Counts the permission changes that have started. Access is granted after an even number of changes. */
    private final AtomicInteger changesStarted = new AtomicInteger();

    private final AtomicInteger changesCompleted = new AtomicInteger();
    private long lastMsgIdAtRevocation;
    private final AtomicBoolean done = new AtomicBoolean();
    private final Set<String> stored = ConcurrentHashMap.newKeySet();
    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void permissionChangesApplyOnceCompletedAndLoseNoMessage() throws Exception {
        acl.createUser("u", DefaultAction.ALLOW, DefaultAction.ALLOW);
        broker.createQueue("q", settings(0), "t");
        List<Future<?>> users = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            users.add(broker.inBackground(repeatUntilDone(this::publishOnce)));
            users.add(broker.inBackground(repeatUntilDone(this::consumeOnce)));
        }

        int flips = Integer.getInteger("campaign.access", DEFAULT_FLIPS);
        for (int flip = 1; flip <= flips; flip++) {
            flip(flip);
        }
        done.set(true);
        for (Future<?> user : users) {
            user.get(SOON_SECONDS, TimeUnit.SECONDS);
        }

        broker.backgroundTasks.runAll();
        ConsumerSession drainSession = broker.consume("q");
        for (Delivery next = receive(drainSession, TestVpn.NOW);
                next != null;
                next = receive(drainSession, TestVpn.NOW)) {
            settle(next);
        }
        assertThat(received).isEqualTo(stored);
        assertThat(stored).hasSizeGreaterThanOrEqualTo(flips / 2);
        assertThat(refusals.get()).isGreaterThanOrEqualTo(flips / 2);
    }

    private static EndpointSettings settings(int flip) {
        return TestVpn.queue()
                .with(EndpointAttributes.OWNER, "alice")
                .with(EndpointAttributes.PERMISSION, flip % 2 == 0 ? Permission.CONSUME : Permission.NO_ACCESS)
                .with(EndpointAttributes.MAX_BIND_COUNT, 1_000L);
    }

    private void flip(int flip) {
        if (flip % 2 == 0) {
            assertThat(lastMsgId()).as("nothing was stored without the right").isEqualTo(lastMsgIdAtRevocation);
        }
        changesStarted.set(flip);
        acl.change("u", flip % 2 == 0 ? DefaultAction.ALLOW : DefaultAction.DISALLOW, DefaultAction.ALLOW);
        broker.administration.changeEndpoint(EndpointKind.QUEUE, "q", settings(flip), -1);
        changesCompleted.set(flip);
        if (flip % 2 == 1) {
            lastMsgIdAtRevocation = lastMsgId();
            broker.backgroundTasks.runAll();
        }
        awaitUse(flip % 2 == 0 ? stored::size : refusals::get);
    }

    /** Waits until another call has observed the current permission, before it changes again. */
    private static void awaitUse(IntSupplier uses) {
        int before = uses.getAsInt();
        Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> uses.getAsInt() > before);
    }

    private long lastMsgId() {
        return broker.core().callOnCommitter(VpnState::lastMsgId);
    }

    @SuppressWarnings("ThreadPriorityCheck")
    private Callable<Boolean> repeatUntilDone(Runnable action) {
        return () -> {
            while (!done.get()) {
                action.run();
                // A refused call never blocks, so these threads would starve the broker's commit thread.
                Thread.yield();
            }
            return true;
        };
    }

    /** Checks a call against the last completed change, unless another change started before the call ended. */
    private void checkOutcome(int completedBefore, boolean granted, String operation) {
        if (changesStarted.get() == completedBefore) {
            assertThat(granted)
                    .as(operation + " after " + completedBefore + " changes")
                    .isEqualTo(completedBefore % 2 == 0);
        }
        if (!granted) {
            refusals.incrementAndGet();
        }
    }

    private void publishOnce() {
        String text = String.valueOf(sent.incrementAndGet());
        int before = changesCompleted.get();
        CommitOutcome outcome = acl.as("u").vpn().commit(WorkUnit.publishing(TestVpn.message("t", text)));
        if (outcome instanceof CommitOutcome.Stored) {
            stored.add(text);
            checkOutcome(before, true, "publishing");
        } else {
            assertThat(((CommitOutcome.Rejected) outcome).code()).isEqualTo(ErrorCode.ACCESS_DENIED);
            checkOutcome(before, false, "publishing");
        }
    }

    private void consumeOnce() {
        int before = changesCompleted.get();
        try (ConsumerFlow flow = acl.as("bob").bind(new BindRequest(EndpointKind.QUEUE, "q", "c"));
                ConsumerSession session = flow.openSession()) {
            checkOutcome(before, true, "binding");
            for (int i = 0; i < 20; i++) {
                Delivery next = receive(session, TestVpn.NOW);
                if (next != null) {
                    settle(next);
                }
            }
        } catch (BrokerException refused) {
            assertThat(refused.code()).isIn(ErrorCode.ACCESS_DENIED, ErrorCode.NOT_ALLOWED);
            checkOutcome(before, false, "binding");
        }
    }

    private void settle(Delivery delivery) {
        assertThat(broker.vpn.commit(WorkUnit.acknowledging(delivery))).isInstanceOf(CommitOutcome.Stored.class);
        assertThat(received.add(TestVpn.text(delivery))).as("once").isTrue();
    }
}
