package io.reprise.broker.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class OutcomeListenerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final List<CommitOutcome> outcomes = new CopyOnWriteArrayList<>();

    private void submit(TestVpn broker, String topic, String text) {
        broker.vpn.submit(WorkUnit.publishing(TestVpn.message(topic, text))).whenSettled(Runnable::run, outcomes::add);
    }

    @Test
    void deletesTheUploadedBodyOfARefusedPublishThatHasAListener() {
        try (TestVpn broker = TestVpn.start()) {
            broker.createQueue("q", TestVpn.queue().with(Map.of("maxMsgSize", 10L)), "q");
            ScriptedStore.Gate gate = broker.holdCommitter();
            submit(broker, "q", "x".repeat(300_000));
            UploadRef upload = new UploadRef(broker.rows().epoch(), 1);
            assertThat(broker.rows().readUpload(upload, 0, 1)).isNotNull();

            gate.open();

            await().until(() -> outcomes.size() == 1 && broker.rows().readUpload(upload, 0, 1) == null);
            assertThat(outcomes).hasOnlyElementsOfType(CommitOutcome.Rejected.class);
        }
    }

    @Test
    void listenersHonourThePublishTimeout() {
        try (TestVpn broker = TestVpn.start(settings -> settings.withPublishTimeout(TIMEOUT))) {
            broker.createQueue("q", "q");
            ScriptedStore.Gate gate = broker.script.holdAppends();
            submit(broker, "q", "being written");
            gate.awaitReached();
            submit(broker, "q", "queued");

            await().atMost(Duration.ofMinutes(1)).until(() -> {
                broker.clock.advance(TIMEOUT);
                return outcomes.size() == 2;
            });
            gate.open();
            broker.awaitCommitter();

            assertThat(outcomes)
                    .hasSize(2)
                    .hasAtLeastOneElementOfType(CommitOutcome.Unknown.class)
                    .hasAtLeastOneElementOfType(CommitOutcome.Rejected.class);
            assertThat(broker.drain(broker.consume("q"))).containsExactly("being written");
        }
    }
}
