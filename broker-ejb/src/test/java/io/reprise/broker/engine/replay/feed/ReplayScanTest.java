package io.reprise.broker.engine.replay.feed;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how far a replay reads the log before it delivers. */
class ReplayScanTest {

    @Test
    void theFirstMatchIsDeliveredBeforeTheRestOfTheLogIsRead() {
        try (TestVpn broker = TestVpn.start()) {
            ReplayLogs.enable(broker);
            for (int i = 0; i < 3_000; i++) {
                broker.publish(i % 1_000 == 100 ? "rare" : "other", "m" + i).orThrow();
            }
            broker.createQueue("q", "rare");
            long before = broker.lastCommitNo();

            broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.from(new ReplayStart.Beginning()));

            ConsumerSession session = broker.consume("q");
            assertThat(Stream.generate(() -> TestVpn.text(TestVpn.next(session)))
                            .limit(3))
                    .containsExactly("m100", "m1100", "m2100");
            assertThat(broker.entriesFrom(before + 1).stream()
                            .flatMap(head -> head.effects().stream())
                            .filter(Effect.ReplayFed.class::isInstance)
                            .map(fed -> ((Effect.ReplayFed) fed).cursorMsgId()))
                    .as("one early batch, and one for the rest")
                    .satisfiesExactly(
                            first -> assertThat(first).isLessThan(1_100),
                            second -> assertThat(second).isEqualTo(3_000));
        }
    }
}
