package io.reprise.broker.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShellTest {
    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
    true | cat                       # 0
    (exit 3) | cat                   # 3
    true | (exit 3) | cat            # 3
    (exit 3) | cat && true           # 3
    (exit 3) | cat; true             # 3
    ((exit 3) | cat) > /dev/null     # 3
    (exit 3) | cat || true           # 0
    false; date +%F | cat            # 0
    true | cat; exit 4               # 4
    """)
    void aFailureAnywhereInAPipeFailsTheCommandUnlessTheLineHandlesIt(String line, int exitCode) throws Exception {
        Process process = new ProcessBuilder(new ShellCommand(line).shell().command(line)).start();

        assertThat(process.waitFor()).isEqualTo(exitCode);
    }

    @Test
    void aLineWithoutAPipeRunsInTheSystemsShell() {
        assertThat(new ShellCommand("dump || report").shell()).isEqualTo(Shell.SH);
    }

    @ParameterizedTest
    @CsvSource({
        "dump | gzip, SH, 1",
        "dump || report, SH, 0",
        "dump | gzip, SH_WITH_PIPEFAIL, 0",
        "dump | gzip, BASH, 0"
    })
    void warnsOnlyOfAPipeThatNoShellCanCheck(String line, Shell installed, int warnings) {
        List<String> notes = new ArrayList<>();

        new ShellCommand(line, Shell.choose(line, installed::equals)).warnOfUncheckedPipe(notes::add);

        assertThat(notes).hasSize(warnings);
    }
}
