package io.reprise.broker.cli.recovery;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The shells that can run the line of an {@code --exec} option.
 *
 * <p>If the dump fails in {@code mariadb-dump shop | gzip > shop.gz}, an ordinary shell still exits with 0, because it reports only the last
 * program of a pipe. The empty file would then get a restore point. A line is therefore run in these steps:
 *
 * <ol>
 *   <li>{@link #choose} takes {@code sh} for a line without a pipe, and otherwise an installed shell that has {@code pipefail}.
 *   <li>{@link ShellCommand} warns if the line can hide a failure even so.
 *   <li>{@link #command} puts the line into that shell's script, which also sends its output to standard error.
 * </ol>
 */
enum Shell {
    /**
     * In {@code dump | gzip > shop.gz; rm lock}, the first trap saves the exit code of the failed pipe, and the second exits with it after
     * {@code rm} has run. The array holds that code and one for each program, so a pipe gives at least three. Bash runs no trap for a pipe
     * before {@code &&}, so nothing is promised for lines with {@code ;}.
     */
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
