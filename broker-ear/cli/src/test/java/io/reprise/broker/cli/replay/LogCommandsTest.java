package io.reprise.broker.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LogCommandsTest {
    private static final String LOGS = "msgVpns/default/replayLogs";
    private static final String EXPORT = "/reprise/SEMP/v2/monitor/" + LOGS + "/all/export";

    @RegisterExtension
    private final MockBroker broker = new MockBroker().answerSemp("monitor/" + LOGS, "[{'replayLogName':'all'}]");

    @Test
    void aTrimShowsThePointsThatItBreaks() {
        broker.answer("/reprise/SEMP/v2/action/", 200, request -> """
                {"data": {"trimmedMsgCount": 1}, "meta": {"warnings": ["This breaks restore point 'p'."]}}""");

        assertThat(broker.run(0, "log trim --before now --yes")).contains("This breaks restore point 'p'.");
    }

    @Test
    void anExportShowsTheBrokersWarning() {
        broker.withHeader("Reprise-Warning", "The log is younger.").answer(EXPORT, 200, request -> "{}");

        assertThat(broker.run(0, "log export --from 7d")).contains("Warning: The log is younger.");
    }

    @Test
    void aRefusedExportNamesTheOptionThatAcceptsTheGap() {
        broker.answer(EXPORT, 400, request -> """
                {"meta": {"error": {"description": "allowed: a later start, or accepting the gap with acceptGap=true"}}}""");

        assertThat(broker.run(1, "log export --from 7d")).contains("Add --accept-gap");
    }
}
