package io.reprise.broker.it.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Describes a process to start, and how to detect that it is ready.
 *
 * @param name the name used in messages
 * @param command the program and its arguments
 * @param directory the working directory; created if missing
 * @param environment variables to add to those of this process
 * @param log the file to which output is appended
 * @param ready matches the output line that signals readiness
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
