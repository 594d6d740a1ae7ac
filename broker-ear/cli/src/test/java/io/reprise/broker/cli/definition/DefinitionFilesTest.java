package io.reprise.broker.cli.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what {@code definitions plan} and {@code apply} send for a file. */
class DefinitionFilesTest {
    @RegisterExtension
    private final MockBroker broker = new MockBroker();

    @TempDir
    private Path directory;

    @Test
    void changesOnlyWhatTheFileNamesByDefault() throws IOException {
        broker.answerSemp("config/definitions", "{'applied':false}");
        Path file = file("");

        broker.run(0, "definitions plan " + file);
        broker.run(0, "definitions apply --yes " + file);

        assertThat(broker.requests())
                .filteredOn(request -> request.method().equals("PUT"))
                .hasSize(3)
                .allMatch(request -> request.uri().getQuery().contains("onConflict=merge"));
    }

    @ParameterizedTest
    @CsvSource({"unchangedCount, 0", "createCount, 8", "changeCount, 8", "deleteCount, 8"})
    void planTellsDriftByItsExitCodeOnRequest(String count, int exitCode) throws IOException {
        broker.answerSemp("config/definitions", "{'applied':false,'" + count + "':1}");

        broker.run(0, "definitions plan " + file(""));
        broker.run(exitCode, "definitions plan --detailed-exitcode " + file(""));
    }

    @Test
    void planWithAProblemIsAFailureAndNotDrift() throws IOException {
        broker.answerSemp("config/definitions", "{'applied':false,'createCount':1,'problems':[{'description':'bad'}]}");

        assertThat(broker.run(1, "definitions plan --detailed-exitcode " + file("")))
                .contains("bad");
    }

    @Test
    void createdLogHasTheNameThatTheInstallerGivesIt() {
        broker.answerSemp("config/", "{}");

        broker.run(0, "log create");

        assertThat(broker.requests()).last().asString().contains("\"replayLogName\":\"all\"");
    }

    @Test
    void resolvesExpressionsBeforeItSendsTheFile() throws IOException {
        broker.answerSemp("config/definitions", "{'applied':false}");

        broker.run(0, "definitions plan " + file(",'maxMsgSpoolUsage':'${env.REPRISE_UNSET:500}'"));
        assertThat(broker.run(1, "definitions apply " + file(",'maxMsgSpoolUsage':'${env.REPRISE_UNSET}'")))
                .contains("shop.json", "REPRISE_UNSET");

        assertThat(broker.requests()).singleElement().asString().contains("\"maxMsgSpoolUsage\":500");
    }

    private Path file(String members) throws IOException {
        String text = "{'definitionsVersion':2,'msgVpns':[{'msgVpnName':'shop'" + members + "}]}";
        return Files.writeString(directory.resolve("shop.json"), text.replace('\'', '"'));
    }
}
