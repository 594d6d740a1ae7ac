package io.reprise.broker.it.process;

import io.reprise.broker.model.testing.Waits;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a test's main class in a separate JVM, and collects its output. Not thread-safe.
 *
 * <p>A main class that should run until it is killed must block on standard input, which ends when this process exits.
 */
public final class JavaProcess implements AutoCloseable {
    private final InteractiveProcess child;
    private final ProcessHandle handle;
    private final List<String> outputLines = new ArrayList<>();

    private JavaProcess(InteractiveProcess child) {
        this.child = child;
        this.handle = ProcessHandle.of(child.process().pid())
                .orElseThrow(() -> new IllegalStateException(child.process().report()));
    }

    /** The JVM options for a WildFly server that a test starts. */
    public static String[] serverOptions() {
        return Stream.concat(
                        Stream.of("-Xms512m", "-Xmx512m", "-XX:MetaspaceSize=256m"), optionsIn("test.server.jit.args"))
                .toArray(String[]::new);
    }

    private static Stream<String> optionsIn(String property) {
        return Stream.of(System.getProperty(property, "").split(" ", -1)).filter(option -> !option.isEmpty());
    }

    /** Starts the main class on the tests' class path. */
    public static JavaProcess start(List<String> options, Class<?> main, List<String> arguments) throws IOException {
        return start("", options, main, arguments);
    }

    /** Starts the main class with a library that takes precedence over the tests' own version. */
    public static JavaProcess startWith(Path library, Class<?> main) throws IOException {
        return start(library + File.pathSeparator, List.of(), main, List.of());
    }

    private static JavaProcess start(
            String classPathPrefix, List<String> options, Class<?> main, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(optionsIn("test.jit.args").toList());
        command.addAll(options);
        command.add("-Dslf4j.internal.verbosity=ERROR");
        command.add("-cp");
        command.add(classPathPrefix
                + Optional.ofNullable(System.getProperty("surefire.test.class.path"))
                        .orElse(System.getProperty("java.class.path")));
        command.add(main.getName());
        command.addAll(arguments);
        String name = main.getSimpleName();
        Path log = Files.createTempFile(Files.createDirectories(Path.of("target", "processes")), name + "-", ".log");
        return new JavaProcess(ChildProcess.startInteractive(
                new ProcessSpec(name, command, Path.of("."), Map.of(), log, line -> false),
                InteractiveProcess.Errors.READ,
                Waits.testTimeout()));
    }

    /**
     * Reads the output up to a line that starts with the prefix.
     *
     * @return the rest of that line
     * @throws IllegalStateException with the end of the output, if the process exits or the time-out expires first
     */
    public String awaitLine(String prefix) throws IOException {
        return child.awaitLine(prefix, outputLines::add);
    }

    /** Reads the remaining output, waits for the process to exit, and returns its status. */
    public int exitStatus() throws IOException, InterruptedException {
        return child.readToExit(outputLines::add);
    }

    /** Returns the lines read so far. */
    public List<String> outputLines() {
        return outputLines;
    }

    /** Also returns the handle after the process has exited. */
    public ProcessHandle handle() {
        return handle;
    }

    /** Kills the process and its descendants, and waits until it has exited. */
    @Override
    public void close() {
        child.close();
    }
}
