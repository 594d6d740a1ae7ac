package io.reprise.broker.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.it.process.ProcessSpec;
import io.reprise.broker.model.testing.Waits;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Runs the browser tests of {@code broker-web}. Needs Node.js and Chromium. */
public final class Playwright {
    private static final Path WEB = Path.of("..", "broker-web");
    private static final String PROGRAM = "node_modules/@playwright/test/cli.js";

    private Playwright() {}

    /** Asserts that the tests of a configuration pass. */
    public static void test(String configuration, Map<String, String> variables) throws IOException {
        install();
        String[] command = Stream.concat(
                        Stream.of("node", PROGRAM, "test", "--config", configuration),
                        Stream.of(System.getProperty("playwright.args", "").split(","))
                                .filter(each -> !each.isEmpty()))
                .toArray(String[]::new);
        assertThat(run(variables, command)).containsPattern("\\d+ passed");
    }

    /** Starts a script that drives the browser. The caller must end it. */
    static InteractiveProcess start(String script, Map<String, String> variables) throws IOException {
        install();
        return launch(InteractiveProcess.Errors.LOGGED, variables, "node", script);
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
        try (InteractiveProcess process = launch(InteractiveProcess.Errors.READ, variables, command)) {
            StringJoiner output = new StringJoiner("\n");
            int status = process.readToExit(output::add);
            assertThat(status).as("%s", output).isZero();
            return output.toString();
        }
    }

    private static InteractiveProcess launch(
            InteractiveProcess.Errors errors, Map<String, String> variables, String... command) throws IOException {
        Path log = Files.createTempFile(Path.of("target"), "console-tests-", ".log");
        return ChildProcess.startInteractive(
                new ProcessSpec(command[0], List.of(command), WEB, variables, log, line -> false),
                errors,
                Waits.testTimeout());
    }
}
