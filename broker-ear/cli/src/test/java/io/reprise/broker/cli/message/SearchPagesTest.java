package io.reprise.broker.cli.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how searches end, against a server whose first page has one match and whose last page has none. */
class SearchPagesTest {
    private static final String FIRST_PAGE = """
            {"data":[{"msgId":7,"correlationId":"order-1","events":[]}],
             "meta":{"timeLimitReached":true,"paging":{"cursorQuery":"cursor=last&count=100"}}}""";

    private static final String LAST_PAGE = "{\"data\":[],\"meta\":{}}";

    @RegisterExtension
    private final MockBroker broker = new MockBroker()
            .answer("/", 200, request -> request.uri().getQuery().contains("cursor=last") ? LAST_PAGE : FIRST_PAGE);

    @ParameterizedTest
    @ValueSource(strings = {"message history order-1", "message search orders --correlation-id order-1"})
    void searchThatRunsOutOfTimePrintsItsMatchesAndACursorAndExitsWith1(String command) {
        assertThat(broker.run(1, command + " --time-limit 0s")).contains("order-1", "time limit", "--cursor last");
        assertThat(broker.run(0, command + " --cursor last")).doesNotContain("has no message");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1h", "999999999d"})
    void searchWithEnoughTimeReadsEveryPage(String timeLimit) {
        assertThat(broker.run(0, "message history order-1 --time-limit " + timeLimit))
                .contains("order-1")
                .doesNotContain("--cursor");
    }

    @Test
    void searchThatHasEnoughMatchesSucceedsWithACursor() {
        assertThat(broker.run(0, "message history order-1 --count 1 --time-limit 0s"))
                .contains("--cursor last");
    }

    @Test
    void theLogIsSearchedByTimeAndTopic() {
        broker.answer(
                "/reprise/SEMP/v2/monitor/msgVpns/default/replayLogs",
                200,
                request -> "{\"data\": [{\"replayLogName\": \"all\"}], \"meta\": {}}");

        broker.run(0, "message search --log --from 2h --to 1700000000 --topic p/x/>");

        assertThat(broker.requests().get(1).uri().getQuery())
                .contains("receivedFrom=-PT2H&receivedTo=1700000000&topic=p/x/>");
        assertThat(broker.run(2, "message search q --topic p")).contains("need --log");
    }
}
