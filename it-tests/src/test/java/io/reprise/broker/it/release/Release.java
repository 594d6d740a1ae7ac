package io.reprise.broker.it.release;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A line of {@code releases.txt}.
 *
 * @param name its version, or its schema before 1.0.0
 * @param folder holds its baselines
 */
public record Release(String name, String folder, String commit) {
    /** Holds the list, the scripts and each release's folder. */
    public static final Path HOME = Path.of("src", "test", "release");

    /** Returns the releases, oldest first. */
    static List<Release> all() {
        try {
            return Files.readAllLines(HOME.resolve("releases.txt")).stream()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" +"))
                    .map(cells -> new Release(cells[0], cells[1], cells[2]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static Release named(String name) {
        return all().stream()
                .filter(release -> release.name.equals(name))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("releases.txt lacks " + name));
    }

    public static Release last() {
        List<Release> all = all();
        return all.get(all.size() - 1);
    }
}
