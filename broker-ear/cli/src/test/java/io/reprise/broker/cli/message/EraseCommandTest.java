package io.reprise.broker.cli.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EraseCommandTest {
    @RegisterExtension
    private final MockBroker broker = new MockBroker().answer("/", 200, request -> """
            {"data":{"erasureId":"1","state":"complete","matchingMsgCount":0,"msgCounts":{},"unreadableCount":0,
                     "warning":"Message 7 would match"},"meta":{}}""");

    @ParameterizedTest
    @ValueSource(strings = {"--dry-run", "--yes"})
    void showsTheWarningOfTheJob(String option) {
        assertThat(broker.run(0, "message erase --selector n=4711 " + option))
                .contains("Warning: Message 7 would match");
    }
}
