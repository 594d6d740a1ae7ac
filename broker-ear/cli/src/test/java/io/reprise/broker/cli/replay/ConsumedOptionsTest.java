package io.reprise.broker.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code replay start} against a server whose dry run reports a gap. */
class ConsumedOptionsTest {
    private static final String PLAN = """
    {"data": {"matchingMsgCount": 2, "removedMsgCount": 0, "hasGap": true, "summary": "One is missing."}}""";

    @RegisterExtension
    private final MockBroker broker = new MockBroker().answer("/", 200, request -> PLAN);

    @Test
    void aGapStopsTheCommandAfterTheDryRun() {
        assertThat(broker.run(1, "replay start q --consumed-after 1h")).contains("One is missing.", "--accept-gap");
        assertThat(broker.requests())
                .map(MockBroker.Request::body)
                .singleElement()
                .asString()
                .contains("dryRun");
    }

    @Test
    void aTrimmedAgeStopsTheCommandUnlessItIsAccepted() {
        assertThat(broker.run(1, "replay start q --from 3d")).contains("--accept-gap");

        broker.run(0, "replay start q --from 3d --accept-gap");

        assertThat(broker.requests().get(2).body())
                .contains("\"acceptGap\":true")
                .doesNotContain("dryRun");
    }

    @Test
    void anAcceptedGapStartsTheReplayOfThePeriod() {
        broker.run(0, "replay start q --consumed-after 1h --consumed-before 1700000000 --accept-gap");

        assertThat(broker.requests().get(1).body())
                .contains("\"consumedAfter\":\"-PT1H\"", "\"consumedBefore\":1700000000", "\"acceptGap\":true")
                .doesNotContain("dryRun");
    }
}
