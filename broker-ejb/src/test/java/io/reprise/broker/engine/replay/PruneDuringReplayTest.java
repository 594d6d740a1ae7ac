package io.reprise.broker.engine.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.DefinitionTexts;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PruneDuringReplayTest extends ReplayFixture {
    @Test
    void dryRunCountsEachMessageThatTheReplayHasAddedSetAsideOrPostponed() {
        broker.publish("t/1", "consumed");
        try (ConsumerFlow flow = broker.bind("q")) {
            take(flow.openSession(), 1);
        }
        List.of("one", "two", "three").forEach(text -> broker.publish("t/1", text));
        broker.change(
                "q",
                EndpointAttributes.MAX_SPOOL_BYTES,
                broker.queueStatistics("q").spooledBytes());
        start(ReplayRequest.from(new ReplayStart.Beginning()));
        await(ReplayState.ACTIVE);
        broker.publish("t/1", "held back").orThrow();

        ImportPlan plan = broker.definitions()
                .importDocument(
                        DefinitionTexts.ofDefault(""),
                        new ImportOptions(true, true, false, OnConflict.REPLACE, Optional.empty()));

        assertThat(plan.changes())
                .filteredOn(change -> change.name().equals("q"))
                .extracting(PlannedChange::messages)
                .containsExactly(5L);
    }
}
