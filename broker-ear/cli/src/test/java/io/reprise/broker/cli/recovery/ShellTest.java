package io.reprise.broker.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.NeedsPosix;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    @NeedsPosix
    void aFailureAnywhereInAPipeFailsTheCommandUnlessTheLineHandlesIt(String line, int exitCode) throws Exception {
        Process process = new ProcessBuilder(new ShellCommand(line).shell().command(line)).start();

        assertThat(process.waitFor()).isEqualTo(exitCode);
    }

    @Test
    @NeedsPosix
    void aLineWithoutAPipeRunsInTheSystemsShell() {
        assertThat(new ShellCommand("dump || report").shell()).isEqualTo(Shell.SH);
    }

    @ParameterizedTest
    @CsvSource({
        "dump | gzip, SH, 1",
        "dump && report, SH, 0",
        "dump || report, SH, 1",
        "dump | gzip, SH_WITH_PIPEFAIL, 0",
        "dump | gzip, BASH, 0"
    })
    void warnsOnlyOfALineThatTheShellCannotCheck(String line, Shell installed, int warnings) {
        List<String> notes = new ArrayList<>();

        new ShellCommand(line, Shell.choose(line, installed::equals)).warnOfHiddenFailures(notes::add);

        assertThat(notes).hasSize(warnings);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dump 2>&1 | gzip > new.gz && mv new.gz shop.gz;",
                "(cd /backup && dump) |\n gzip \\\n > a &&\n sync\n",
                "mariadb -e 'FLUSH LOGS; DO 1' && psql -c \"CHECKPOINT; -- $USER's\"",
                "dump > \"shop-$(date +%F).sql\"",
                "find . -exec cp {} /backup \\; && sync"
            })
    void pipesJoinedByAndAreChecked(String line) {
        assertThat(new ShellCommand(line, Shell.BASH).reportsEveryFailure()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "false | gzip > new.gz && mv new.gz shop.gz; rm -f lock",
                "false\nsync",
                "false || echo failed",
                "false & wait",
                "false &> log",
                "true && ! false",
                "echo $(false) > a",
                "echo \"$(false)\" > \"a\"",
                "echo `false`",
                "gzip < <(false)",
                "if false; then sync; fi",
                "false # it's\ntrue # it's",
                "echo 'a'; false; echo 'b'"
            })
    void otherLinesCanHideAFailure(String line) {
        assertThat(new ShellCommand(line, Shell.BASH).reportsEveryFailure()).isFalse();
    }
}
