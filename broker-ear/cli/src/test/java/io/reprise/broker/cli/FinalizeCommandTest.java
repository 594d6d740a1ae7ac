package io.reprise.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The command in a rolling upgrade to a release with format level 8. */
class FinalizeCommandTest {
    @RegisterExtension
    final MockBroker broker = new MockBroker();

    @Test
    void asksBeforeItRaisesTheLevel() {
        answerNodes(8);
        broker.answerSemp("action/finalizeUpgrade", "{'previousFormatLevel':7,'formatLevel':8}");

        assertThat(broker.run(2, "upgrade finalize"))
                .contains("Format level 7 (the upgrade is not finalized)", "--yes");
        assertThat(broker.run(0, "upgrade finalize --yes")).contains("The database is at format level 8.");
    }

    @Test
    void refusesToAskANodeThatKnowsOnlyTheOldLevel() {
        answerNodes(7);

        assertThat(broker.run(1, "upgrade finalize --yes")).contains("node 'a' runs an older release");
    }

    private void answerNodes(int localMaxLevel) {
        broker.answerSemp(
                "monitor/nodes",
                "[{'nodeName':'a','local':true,'formatLevel':7,'maxFormatLevel':" + localMaxLevel
                        + "},{'nodeName':'b','formatLevel':7,'maxFormatLevel':8}]");
    }
}
