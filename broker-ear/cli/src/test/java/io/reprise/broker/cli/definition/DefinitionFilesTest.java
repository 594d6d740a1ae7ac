package io.reprise.broker.cli.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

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

    private Path file(String members) throws IOException {
        String text = "{'definitionsVersion':2,'msgVpns':[{'msgVpnName':'shop'" + members + "}]}";
        return Files.writeString(directory.resolve("shop.json"), text.replace('\'', '"'));
    }
}
