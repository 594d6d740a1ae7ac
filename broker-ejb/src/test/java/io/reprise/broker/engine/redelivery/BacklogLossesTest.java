package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.DefinitionTexts;
import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how many waiting messages the dry run of an import expects to lose. */
class BacklogLossesTest extends QueueFixture {

    @Test
    void countsExpiredMessagesBehindAPageOfOthers() {
        publishMany(1_200);
        change("q", Map.of("respectTtlEnabled", true, "maxTtl", 1));
        publishMany(3);
        change("q", Map.of("respectTtlEnabled", false));
        broker.clock.advance(Duration.ofSeconds(2));

        assertThat(lossesOf("'respectTtlEnabled':true"))
                .containsExactly("VPN 'default': the time to live of queue 'q' dead-letters 3 messages.");
    }

    @Test
    void countsTheMessagesAfterAHundredThousandAsPossiblyLost() {
        for (int i = 0; i < 5; i++) {
            publishMany(20_001);
        }

        assertThat(lossesOf("'maxRedelivery':1"))
                .containsExactly("VPN 'default': the delivery limit of queue 'q' dead-letters up to 5 messages.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void countsARefusedDeadLetterOnlyIfTheChangeLetsItLeave(boolean alreadyHeld) {
        change("q", Map.of("maxRedelivery", 1));
        change(DMQ, Map.of("ingressEnabled", false));
        ConsumerSession session = broker.consume("q");
        broker.vpn
                .fail(broker.publishAndReceive(session, "t", "refused"))
                .await()
                .orThrow();
        if (alreadyHeld) {
            assertThat(broker.drain(session)).isEmpty();
            soon().until(() -> broker.queueStatistics("q").heldMsgCount() == 1);
        }

        assertThat(lossesOf("'maxMsgSize':5000")).isEmpty();
        assertThat(lossesOf("'deadMsgQueue':''"))
                .containsExactly("VPN 'default': the delivery limit of queue 'q' deletes 1 message.");

        change("q", Map.of("deadMsgQueue", ""));
        soon().untilAsserted(() -> {
            broker.backgroundTasks.runAll();
            assertThat(broker.drain(session)).isEmpty();
            assertThat(broker.spooled("q")).isZero();
        });
    }

    private List<String> lossesOf(String settings) {
        ImportPlan plan = broker.definitions()
                .importDocument(
                        DefinitionTexts.ofDefault(",'queues':[{'queueName':'q'," + settings + "}]"),
                        new ImportOptions(true, false, false, OnConflict.MERGE, Optional.empty()));
        assertThat(plan.problems()).isEmpty();
        return plan.losses().stream().map(DataLoss::description).toList();
    }
}
