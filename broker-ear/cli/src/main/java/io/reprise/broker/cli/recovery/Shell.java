package io.reprise.broker.cli.recovery;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The shells that can run a {@link ShellCommand}. By default, a shell ignores the failure of every program in a pipe but the last. */
enum Shell {
    /** Also remembers a failed pipe that other commands follow. It lets them run, unlike {@code set -e}, because they may clean up. */
    BASH("bash", "-c", """
        exec 1>&2; set -o pipefail; \
        trap 'reprise_codes=("$?" "${PIPESTATUS[@]}"); [ ${#reprise_codes[@]} -lt 3 ] || reprise_failure=$reprise_codes' ERR; \
        trap 'exit ${reprise_failure:-$?}' EXIT; %s"""),
    SH_WITH_PIPEFAIL("sh", "-c", "exec 1>&2; set -o pipefail || exit; %s"),
    SH("sh", "-c", "exec 1>&2; %s"),
    CMD("cmd", "/c", "(%s) 1>&2");

    private final String program;
    private final String option;
    private final String script;

    Shell(String program, String option, String script) {
        this.program = program;
        this.option = option;
        this.script = script;
    }

    /** Returns the system's shell, unless the line needs one that checks pipes and such a shell is installed. */
    static Shell choose(String line, Predicate<Shell> installed) {
        if (System.getProperty("os.name").startsWith("Windows")) {
            return CMD;
        }
        return Stream.of(SH, BASH, SH_WITH_PIPEFAIL)
                .filter(shell -> shell.noticesFailuresIn(line))
                .filter(installed)
                .findFirst()
                .orElse(SH);
    }

    boolean noticesFailuresIn(String line) {
        return this == BASH
                || this == SH_WITH_PIPEFAIL
                || !line.replace("||", "").contains("|");
    }

    boolean isInstalled() {
        try {
            Process probe = new ProcessBuilder(command("exit 0"))
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return probe.onExit().join().exitValue() == 0;
        } catch (IOException missing) {
            return false;
        }
    }

    List<String> command(String line) {
        return List.of(program, option, script.formatted(line));
    }
}
