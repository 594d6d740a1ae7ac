package io.reprise.broker.model.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.launcher.TestIdentifier;

class FailureLogsTest {
    private static final TestIdentifier TEST =
            TestIdentifier.from(new EngineDescriptor(UniqueId.forEngine("sample"), "sample"));

    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();

    @Test
    void showsOnlyTheFailedTestsOutputAndTheServerLogsThatGrew(@TempDir Path servers) throws IOException {
        FailureLogs logs = new FailureLogs(servers.toFile(), new PrintStream(console, true, UTF_8));
        PrintStream out = logs.recording(new PrintStream(file, true, UTF_8));
        write(servers.resolve("old/log/console.log"), "stale", Instant.EPOCH);
        write(
                servers.resolve("cluster/a/log/console.log"),
                "boot" + ".".repeat(20_000) + "crash",
                Instant.now().plusSeconds(3600));

        logs.executionStarted(TEST);
        out.println("green");
        logs.executionFinished(TEST, TestExecutionResult.successful());
        logs.executionStarted(TEST);
        out.println("first" + ".".repeat(20_000) + "last");
        logs.executionFinished(TEST, TestExecutionResult.failed(new AssertionError()));

        assertThat(console.toString(UTF_8)).contains("last", "crash").doesNotContain("green", "first", "stale", "boot");
        assertThat(file.toString(UTF_8)).contains("green", "first", "last");
    }

    private static void write(Path log, String text, Instant modified) throws IOException {
        Files.createDirectories(log.resolveSibling(""));
        Files.setLastModifiedTime(Files.writeString(log, text), FileTime.from(modified));
    }
}
