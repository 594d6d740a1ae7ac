package io.reprise.broker.it.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A process to start. Its {@code directory} is created if missing, {@code environment} adds to that of this process,
 * and output is appended to {@code log}. {@code ready} matches the line that signals readiness.
 */
public record ProcessSpec(
        String name,
        List<String> command,
        Path directory,
        Map<String, String> environment,
        Path log,
        Predicate<String> ready) {

    public ProcessSpec {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
    }
}
