package io.reprise.broker.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.process.ChildProcess.Readiness;
import io.reprise.broker.it.process.InteractiveProcess.Errors;
import io.reprise.broker.model.testing.NeedsPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@NeedsPosix
class ChildProcessTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    // Opened for reading and writing, so that a signal interrupts the read and never the opening.
    private static final String WAIT_FOREVER = "exec 3<>$0.fifo; echo ready; while :; do read line <&3; done";
    private static final String WAIT_FOR_SIGTERM = "trap 'echo bye; exit 7' TERM; " + WAIT_FOREVER;

    @TempDir
    private Path folder;

    @Test
    void processIsReadyAtItsReadyLineAndLogsOutputUntilTerminated() throws Exception {
        ChildProcess child = shell(WAIT_FOR_SIGTERM);
        assertThat(child.awaitReady(TIMEOUT)).isEqualTo(Readiness.READY);

        child.terminate(TIMEOUT);

        assertThat(child.isAlive()).isFalse();
        assertThat(child.exitStatus()).isEqualTo(7);
        assertThat(Files.readAllLines(child.log())).containsExactly("ready", "bye");
    }

    @Test
    void exitBeforeReadyLineIsReportedAsEnded() throws IOException {
        ChildProcess child = shell("echo no luck; exit 3");

        assertThat(child.awaitReady(TIMEOUT)).isEqualTo(Readiness.ENDED);
        assertThat(child.awaitExit(TIMEOUT)).isTrue();
        assertThat(child.lastLines()).containsExactly("no luck");
        assertThat(child.exitStatus()).isEqualTo(3);
    }

    @Test
    void processIgnoresSigint() throws Exception {
        ChildProcess child = shell(WAIT_FOR_SIGTERM);
        child.awaitReady(TIMEOUT);

        assertThat(new ProcessBuilder("kill", "-INT", Long.toString(child.pid()))
                        .start()
                        .waitFor())
                .isZero();

        assertThat(child.isAlive()).isTrue();
        child.terminate(TIMEOUT);
        assertThat(child.exitStatus()).isEqualTo(7);
    }

    @Test
    void pausedProcessTerminatesGracefully() throws IOException {
        ChildProcess child = shell(WAIT_FOR_SIGTERM);
        child.awaitReady(TIMEOUT);
        child.pause();

        child.terminate(TIMEOUT);

        assertThat(child.exitStatus()).isEqualTo(7);
    }

    @Test
    void killEndsProcessThatIgnoresSigterm() throws IOException {
        ChildProcess child = shell("trap '' TERM; " + WAIT_FOREVER);
        child.awaitReady(TIMEOUT);

        child.kill();

        assertThat(child.isAlive()).isFalse();
        assertThat(ProcessHandle.of(child.pid())).isEmpty();
    }

    @Test
    void killTreeEndsTheDescendants() {
        InteractiveProcess child = interactive("exec 3<&0; cat <&3 & echo $!; wait", Errors.LOGGED, TIMEOUT);
        ProcessHandle descendant =
                ProcessHandle.of(Long.parseLong(child.nextLine())).orElseThrow();

        child.close();

        assertThat(child.process().isAlive()).isFalse();
        // An orphan that nobody has reaped is still alive, but has no command.
        await().until(() -> descendant.info().command().isEmpty());
    }

    @Test
    void interactiveProcessAnswersAndItsErrorsGoOnlyToTheLog() throws IOException {
        try (InteractiveProcess child =
                interactive("yes noise | head -n 20000 >&2; read name; echo hello $name", Errors.LOGGED, TIMEOUT)) {
            child.writeLine("world");

            assertThat(child.nextLine()).isEqualTo("hello world");
            assertThat(child.readToExit(line -> fail(line))).isZero();
            assertThat(Files.readAllLines(child.process().log())).hasSize(20_001);
        }
    }

    @Test
    void errorsCanBeReadAmongTheLines() {
        try (InteractiveProcess child = interactive("echo first; echo port 7 >&2", Errors.READ, TIMEOUT)) {
            List<String> lines = new ArrayList<>();

            assertThat(child.awaitLine("port ", lines::add)).isEqualTo("7");
            assertThat(lines).containsExactly("first", "port 7");
        }
    }

    @Test
    void earlyExitIsReportedWithTheStatusAndTheErrors() {
        InteractiveProcess child = interactive("echo no luck >&2; exit 3", Errors.LOGGED, TIMEOUT);

        assertThatThrownBy(child::nextLine).hasMessageContainingAll("exited with status 3", "no luck");
    }

    @ParameterizedTest
    @ValueSource(strings = {"read nothing", "while :; do echo other; done"})
    void waitForALineEndsAtItsTimeoutAndKillsTheProcess(String script) {
        InteractiveProcess child = interactive(script, Errors.LOGGED, Duration.ofMillis(20));

        assertThatThrownBy(() -> child.awaitLine("ready", line -> {}))
                .hasMessageContainingAll("within 20 ms", "is running");
        assertThat(child.process().isAlive()).isFalse();
    }

    private InteractiveProcess interactive(String script, Errors errors, Duration timeout) {
        return ChildProcess.startInteractive(
                new ProcessSpec(
                        "script",
                        List.of("/bin/sh", "-c", script),
                        folder,
                        Map.of(),
                        folder.resolve("log"),
                        line -> false),
                errors,
                timeout);
    }

    /** Runs a shell script. Scripts wait by reading a pipe that is never written to, so they need no timer. */
    private ChildProcess shell(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("script"), script);
        try {
            assertThat(new ProcessBuilder("mkfifo", file + ".fifo").start().waitFor())
                    .isZero();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return ChildProcess.start(new ProcessSpec(
                "script",
                List.of("/bin/sh", file.toString()),
                folder,
                Map.of(),
                folder.resolve("log"),
                "ready"::equals));
    }
}
