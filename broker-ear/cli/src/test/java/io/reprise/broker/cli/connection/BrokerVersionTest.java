package io.reprise.broker.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the command against brokers of its own major version and of others. */
class BrokerVersionTest {
    private static final String QUEUES = "monitor/msgVpns/default/queues";

    @RegisterExtension
    private final MockBroker broker = new MockBroker();

    @Test
    void theCheckCostsNoRequest() {
        broker.answer("/", 200, request -> "{\"data\":[]}");

        broker.run(0, "queue list --json");

        assertThat(broker.requests()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"'', 1.x", "99, 99.x"})
    void anotherMajorVersionIsRefusedAtTheFirstRead(String reported, String named) {
        broker.ofMajorVersion(reported).answer("/", 200, request -> "{\"data\":{}}");

        assertThat(broker.run(4, "queue delete q --yes"))
                .contains("is of release " + named, "Use the command of the broker's release");
        assertThat(broker.requests()).extracting(MockBroker.Request::method).containsExactly("GET");
    }

    @Test
    void aStreamOfAnOlderBrokerIsRefused() {
        broker.ofMajorVersion("").answer("/", 200, request -> "data: {}\n\n");

        assertThat(broker.run(4, "watch prices")).contains("is of release 1.x");
    }

    @Test
    void aRequestThatAnOlderBrokerRejectsNamesTheVersion() {
        broker.ofMajorVersion("").answer("/", 400, request -> "{\"detail\":\"Unknown field\"}");

        assertThat(broker.run(4, "publish news hello")).contains("is of release 1.x");
    }

    @Test
    void aMessageThatAnOlderBrokerHasStoredIsNotReportedAsFailed() {
        broker.ofMajorVersion("").answer("/reprise/rest", 200, request -> "{}");

        assertThat(broker.run(0, "publish news hello")).doesNotContain("release");
    }

    @Test
    void anotherServerIsNotTakenForAnOlderBroker() {
        broker.ofMajorVersion("").answer("/", 404, request -> "<html>Not found</html>");

        assertThat(broker.run(4, "queue list")).contains("Check the URL");
    }

    @Test
    void theInstallerCanAskAnOlderBroker() {
        broker.ofMajorVersion("").answerSemp(QUEUES, "[{}]");

        try (var http = BrokerHttp.ofAnyVersion(broker.url() + "/reprise", "Bearer t")) {
            assertThat(new Semp(http, "default").list("/queues")).hasSize(1);
        }
    }
}
