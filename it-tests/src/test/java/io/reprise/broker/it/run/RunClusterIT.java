package io.reprise.broker.it.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.JavaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The demonstration with {@code -Drun.nodes=2}. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("system")
class RunClusterIT {
    @Test
    void matchesEveryCountAlthoughTheOwnerIsKilled() throws Exception {
        Path data = Path.of("target", "it", "run-cluster").toAbsolutePath();
        FileTree.delete(data);

        JavaProcess run = RunRepriseIT.start(data, "-Drun.exit=true", "-Drun.nodes=2", "-Drun.verbose");
        int status = run.exitStatus();
        Path output = Files.write(data.resolve("output.log"), run.outputLines());

        assertThat(status).as("exit status; see %s", output).isZero();
        RunRepriseIT.assertDemonstration(run.outputLines());
        assertThat(run.outputLines())
                .anyMatch(line -> line.matches("Failover took \\d+\\.\\d s"))
                .anyMatch(line -> line.startsWith("earthquakes-all ") && line.endsWith("[node1]"))
                .anyMatch(line -> line.startsWith("earthquakes-all ") && line.endsWith("[node2]"));
    }
}
