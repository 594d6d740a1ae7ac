package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.util.List;

/** Runs a main class of this package in a separate JVM that exits when it runs out of heap, and reads its output. */
final class HeapLimitedProcess {

    private HeapLimitedProcess() {}

    static JavaProcess start(int heapMb, Class<?> main, String command, TestSchema database, int count)
            throws IOException {
        return JavaProcess.start(
                List.of("-Xmx" + heapMb + "m", "-XX:+ExitOnOutOfMemoryError"),
                main,
                List.of(command, database.jdbcUrl(), database.user(), database.password(), Integer.toString(count)));
    }

    /** Waits for the process, asserts that it succeeded, and returns its output. */
    static List<String> run(JavaProcess process) throws IOException, InterruptedException {
        try (process) {
            assertThat(process.exitStatus())
                    .as(() -> String.join("\n", process.outputLines()))
                    .isZero();
            return process.outputLines();
        }
    }

    /** Returns the number that follows a name in the output. */
    static long metric(List<String> output, String name) {
        return output.stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.substring(name.length())))
                .findFirst()
                .orElseThrow(() -> new AssertionError(String.join("\n", output)));
    }
}
