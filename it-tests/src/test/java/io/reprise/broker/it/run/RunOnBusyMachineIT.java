package io.reprise.broker.it.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.JavaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The demonstration on a machine where other processes compete for every core. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Tag("campaign")
class RunOnBusyMachineIT {
    /** Also ends if this JVM is killed. */
    private static final String BUSY_LOOP = "while kill -0 $PPID; do :; done";

    private final List<Process> busy = new ArrayList<>();

    @AfterEach
    void stopBusyProcesses() {
        busy.forEach(Process::destroyForcibly);
    }

    @Test
    void matchesEveryCountBesideEightBusyProcesses() throws Exception {
        Path data = Path.of("target", "it", "run-busy").toAbsolutePath();
        FileTree.delete(data);
        for (int i = 0; i < 8; i++) {
            busy.add(new ProcessBuilder("sh", "-c", BUSY_LOOP).start());
        }

        JavaProcess run = RunRepriseIT.start(data, "-Drun.exit=true", "-Drun.verbose");
        int status = run.exitStatus();
        Path output = Files.write(Files.createDirectories(data).resolve("output.log"), run.outputLines());

        assertThat(status).as("exit status; see %s", output).isZero();
        RunRepriseIT.assertDemonstration(run.outputLines());
        assertThat(busy).allMatch(Process::isAlive);
    }
}
