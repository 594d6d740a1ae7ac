package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplayPreviewerTest {
    private static final int THREE_PAGES = 300;

    @Test
    void theCountStaysWithinTheRangeWhenTheLogIsTrimmedMeanwhile() {
        try (TestVpn broker = TestVpn.start()) {
            ReplayLogs.enable(broker);
            broker.createQueue("q", "t");
            IntStream.range(0, THREE_PAGES)
                    .forEach(n -> broker.vpn
                            .commit(WorkUnit.publishing(TestVpn.message("t", "")))
                            .orThrow());
            var log = broker.administration.replayLog();
            var tenth = log.after(0, 10).get(9).id();
            Thread caller = Thread.currentThread();
            AtomicInteger reads = new AtomicInteger();
            broker.script.onHeadRead(() -> {
                if (Thread.currentThread().equals(caller) && reads.incrementAndGet() == 3) {
                    log.trimBefore(tenth);
                }
            });

            ReplayPreview preview = broker.replay()
                    .preview(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));

            assertThat(log.status().trimmedMsgs()).isPositive();
            assertThat(preview.matchingMsgs())
                    .isPositive()
                    .isLessThanOrEqualTo(preview.range().loggedMsgs());
        }
    }
}
