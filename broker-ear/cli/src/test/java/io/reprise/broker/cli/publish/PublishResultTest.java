package io.reprise.broker.cli.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only what the broker has kept counts as published. */
class PublishResultTest {
    private static final String LINE = "{\"destination\":\"/QUEUE/q\",\"body\":\"a\"}\n";

    @RegisterExtension
    private final MockBroker broker = new MockBroker();

    private void answer(String single, String batch) {
        broker.answer(
                "/",
                200,
                request -> (request.uri().getPath().endsWith("/default") ? batch : single).replace('\'', '"'));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-q q a", "-q q a -p n=1", "-q q -f -", "-q q", "--from -"})
    void failsIfTheQueueDidNotKeepTheMessage(String arguments) {
        answer("{'msgId':7,'discarded':true}", "{'publishedMsgCount':1,'discardedMsgCount':1}");

        assertThat(broker.run(1, "publish " + arguments, LINE))
                .contains("Published 0 messages", "The broker discarded 1 message");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-q q", "--from -"})
    void countsWhatABatchKept(String arguments) {
        answer("{}", "{'publishedMsgCount':3,'duplicateMsgCount':1,'discardedMsgCount':2}");

        assertThat(broker.run(1, "publish --json " + arguments, LINE.repeat(4)))
                .contains("\"publishedMsgCount\":1", "\"duplicateMsgCount\":1", "\"discardedMsgCount\":2");
    }

    @Test
    void reportsADuplicateWithoutFailing() {
        answer("{'duplicate':true}", "{}");

        assertThat(broker.run(0, "publish -q q a -p _AMQ_DUPL_ID=1"))
                .contains("Published 0 messages", "dropped 1 that it already had");
    }
}
