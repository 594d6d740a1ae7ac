package io.reprise.broker.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/** Runs the browser tests of {@code broker-web}. Needs Node.js and Chromium. */
public final class Playwright {
    private static final Path WEB = Path.of("..", "broker-web");
    private static final String PROGRAM = "node_modules/@playwright/test/cli.js";

    private Playwright() {}

    /** Asserts that the tests of a configuration pass. */
    public static void test(String configuration, Map<String, String> variables) throws IOException {
        install();
        assertThat(run(variables, "node", PROGRAM, "test", "--config", configuration))
                .containsPattern("\\d+ passed");
    }

    /** Starts a script that drives the browser. The caller must end it. */
    static Process start(String script, Map<String, String> variables) throws IOException {
        install();
        ProcessBuilder builder = new ProcessBuilder("node", script)
                .directory(WEB.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(variables);
        return builder.start();
    }

    private static void install() throws IOException {
        // Another test JVM may be installing the packages.
        try (FileChannel guard =
                FileChannel.open(Path.of("target", "npm.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            guard.lock();
            if (!Files.exists(WEB.resolve(PROGRAM))) {
                run(Map.of(), "npm", "ci", "--ignore-scripts");
            }
        }
    }

    private static String run(Map<String, String> variables, String... command) throws IOException {
        Path log = Path.of("target", "console-tests-" + ProcessHandle.current().pid() + ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(WEB.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            int status = process.waitFor();
            String output = Files.readString(log);
            assertThat(status).as("%s", output).isZero();
            return output;
        } catch (InterruptedException timedOut) {
            throw new AssertionError("The command did not end. Its output:\n" + Files.readString(log), timedOut);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
