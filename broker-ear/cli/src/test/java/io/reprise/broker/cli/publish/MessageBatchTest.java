package io.reprise.broker.cli.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Publishes two lines to a server that gives the same answer to every request. */
class MessageBatchTest {
    @RegisterExtension
    private final MockBroker broker = new MockBroker();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | {"detail":"invalid"}        | 2 | 1
            503 | {"detail":"full"}           | 2 | 4
            500 | {"detail":"internal error"} | 1 | 6
            504 | {"detail":"timed out"}      | 1 | 6
            200 | <html>                      | 1 | 6
            """)
    void onlyARefusedBatchIsSentAgain(int status, String answer, int expectedRequests, int exitCode) {
        broker.answer("/", status, request -> answer);

        String output = broker.run(exitCode, "publish orders/eu", "a\nb\n");

        assertThat(broker.requests()).as(output).hasSize(expectedRequests);
    }
}
