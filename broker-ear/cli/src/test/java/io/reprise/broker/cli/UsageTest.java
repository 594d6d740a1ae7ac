package io.reprise.broker.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.build.BuildInfo;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsageTest {
    private static String run(int exitCode, String command) {
        var out = new ByteArrayOutputStream();
        int actual = Reprise.run(command.split(" "), Map.of(), InputStream.nullInputStream(), out, out);
        assertThat(actual).as(out.toString(UTF_8)).isEqualTo(exitCode);
        return out.toString(UTF_8);
    }

    @Test
    void versionNeedsNoBroker() {
        assertThat(run(0, "--version"))
                .isEqualToIgnoringNewLines("reprise " + BuildInfo.current().describe());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            queues list              | queue
            stauts                   | status
            queue lsit               | list
            queue unsub q t          | unsubscribe
            subscribe q t            | reprise queue subscribe
            queue list --jsno        | --json
            consume q --timout=5s    | --timeout
            """)
    void mistypedCommandOrOptionGetsASuggestion(String command, String suggestion) {
        assertThat(run(2, command))
                .contains("Did you mean '" + suggestion + "'?")
                .hasLineCount(1);
    }

    @Test
    void unrelatedWordGetsNoSuggestion() {
        assertThat(run(2, "frobnicate")).contains("frobnicate").doesNotContain("Did you mean");
    }

    @Test
    void rawOutputCannotBeJson() {
        assertThat(run(2, "consume q --raw --json")).contains("cannot be combined");
    }

    @ParameterizedTest
    @CsvSource({"help,--help", "help queue create,queue create --help", "queue help,queue --help"})
    void helpIsAlsoACommand(String command, String option) {
        assertThat(run(0, command)).isEqualTo(run(0, option));
    }

    @Test
    void ambiguousSizeIsRefused() {
        assertThat(run(2, "log create --quota 10G")).contains("use GB or GiB");
    }
}
