package io.reprise.broker.it.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The file that lists the processes of a {@link ServerKeeper}. They outlive a keeper that is killed, so the next keeper ends them. */
record KeeperChildren(Path file) {
    private static final long EXIT_TIMEOUT_SECONDS = 10;

    void write(Stream<ProcessHandle> children) throws IOException {
        Files.write(file, children.flatMap(KeeperChildren::identity).toList());
    }

    /** Waits for their end, because the next server may need the same debugging port. */
    void kill() throws IOException {
        List<String> listed = Files.exists(file) ? Files.readAllLines(file) : List.of();
        for (String line : listed) {
            ProcessHandle.of(Long.parseLong(line.substring(0, line.indexOf(' '))))
                    .filter(process -> identity(process).anyMatch(line::equals))
                    .ifPresent(process -> {
                        process.destroyForcibly();
                        process.onExit()
                                .completeOnTimeout(process, EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                                .join();
                    });
        }
    }

    /** The start time distinguishes a process from a later one with the same id. */
    private static Stream<String> identity(ProcessHandle process) {
        return process.info().startInstant().map(start -> process.pid() + " " + start).stream();
    }
}
