package io.reprise.broker.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.process.ChildProcess.Readiness;
import io.reprise.broker.model.testing.NeedsPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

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
