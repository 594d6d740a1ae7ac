package io.reprise.broker.engine.commit;

import static io.reprise.broker.engine.vpn.TestVpn.SOON;
import static io.reprise.broker.engine.vpn.TestVpn.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.work.HandOff;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when the committer wakes a remote consumer, whose callback is a {@link HandOff}. */
class RemoteWakeUpTest {
    private final TestVpn broker = TestVpn.start();
    private final List<String> events = new CopyOnWriteArrayList<>();

    @BeforeEach
    void waitForAMessage() {
        broker.createQueue("q", "q");
        broker.consume("q").whenAvailable((Runnable & HandOff) () -> events.add("woken"));
    }

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void theConsumerDoesNotWaitForTheNextWrite() {
        send("q", () -> {
            broker.script.interceptNextAppend((entry, realAppend) -> {
                events.add("writing");
                return realAppend.get();
            });
            broker.vpn.submit(WorkUnit.publishing(message("q", "next")));
        });

        awaitEvents("woken", "answered", "writing");
    }

    @Test
    void theConsumerDoesNotWaitForATask() {
        ScriptedStore.Gate gate = broker.holdCommitter();
        broker.vpn.submit(WorkUnit.publishing(message("q", "m")));
        broker.core().submitToCommitter(state -> events.add("task"));
        gate.open();

        awaitEvents("woken", "task");
    }

    @Test
    void aWakeUpThatFailsRecoversTheVpn() {
        broker.createQueue("other", "other");
        VpnCore before = broker.core();
        broker.consume("other").whenAvailable((Runnable & HandOff) () -> {
            throw new OutOfMemoryError("unable to create native thread");
        });

        send("other", () -> {});

        await().atMost(SOON).until(before.intake()::isClosed);
        broker.awaitServing();
        assertThat(broker.drain(broker.consume("other"))).containsExactly("m");
    }

    /** Runs {@code onAnswer} on the commit thread. */
    private void send(String topic, Runnable onAnswer) {
        ScriptedStore.Gate gate = broker.script.holdAppends();
        broker.vpn.submit(WorkUnit.publishing(message(topic, "m"))).whenSettled(Runnable::run, outcome -> {
            events.add("answered");
            onAnswer.run();
        });
        gate.open();
    }

    private void awaitEvents(String... expected) {
        await().atMost(SOON).until(() -> events.size() >= expected.length);
        assertThat(events).containsExactly(expected);
    }
}
