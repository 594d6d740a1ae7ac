package io.reprise.broker.it.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a test's main class in a separate JVM, and collects its output. Not thread-safe.
 *
 * <p>A main class that should run until it is killed must block on standard input, which ends when this process exits.
 */
public final class JavaProcess implements AutoCloseable {
    private final Process process;
    private final BufferedReader output;
    private final List<String> outputLines = new ArrayList<>();

    private JavaProcess(Process process) {
        this.process = process;
        this.output = process.inputReader(StandardCharsets.UTF_8);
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
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(optionsIn("test.jit.args").toList());
        command.addAll(options);
        command.add("-Dslf4j.internal.verbosity=ERROR");
        command.add("-cp");
        command.add(Optional.ofNullable(System.getProperty("surefire.test.class.path"))
                .orElse(System.getProperty("java.class.path")));
        command.add(main.getName());
        command.addAll(arguments);
        return new JavaProcess(
                new ProcessBuilder(command).redirectErrorStream(true).start());
    }

    /**
     * Reads the output up to a line that starts with the prefix.
     *
     * @return the rest of that line
     * @throws AssertionError with the whole output, if the process exits without such a line
     */
    public String awaitLine(String prefix) throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            outputLines.add(line);
            if (line.startsWith(prefix)) {
                return line.substring(prefix.length());
            }
        }
        close();
        throw new AssertionError("It ended:\n" + String.join("\n", outputLines));
    }

    /** Reads the remaining output, waits for the process to exit, and returns its status. */
    public int exitStatus() throws IOException, InterruptedException {
        output.lines().forEach(outputLines::add);
        return process.waitFor();
    }

    /** Returns the lines read so far. */
    public List<String> outputLines() {
        return outputLines;
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Kills the process forcibly, and waits until it has exited. */
    @Override
    public void close() {
        process.destroyForcibly();
        try {
            process.waitFor();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
