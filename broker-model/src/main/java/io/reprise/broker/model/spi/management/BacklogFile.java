package io.reprise.broker.model.spi.management;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The file in which a server notes the endpoints that hold messages. {@code reprise server uninstall} reads it, because it has no login
 * and the server may be stopped. It maps a description of each endpoint to a description of its backlog.
 */
public record BacklogFile(Path path) {
    public static BacklogFile in(Path dataFolder) {
        return new BacklogFile(dataFolder.resolve("reprise-backlog.properties"));
    }

    public SortedMap<String, String> read() throws IOException {
        Properties values = new Properties();
        try (InputStream in = Files.newInputStream(path)) {
            values.load(in);
        } catch (IllegalArgumentException damaged) {
            throw new IOException(damaged);
        }
        SortedMap<String, String> backlogs = new TreeMap<>();
        values.stringPropertyNames().forEach(name -> backlogs.put(name, values.getProperty(name)));
        return backlogs;
    }

    /** Replaces the file in one step. */
    public void write(Map<String, String> backlogs) throws IOException {
        Properties values = new Properties();
        values.putAll(backlogs);
        Path unfinished = Path.of(path + ".new");
        try (OutputStream out = Files.newOutputStream(unfinished)) {
            values.store(out, null);
        }
        Files.move(unfinished, path, StandardCopyOption.ATOMIC_MOVE);
    }
}
