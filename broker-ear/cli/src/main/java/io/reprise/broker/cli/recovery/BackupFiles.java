package io.reprise.broker.cli.recovery;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The files of a backup, one for each schema. Only their owner can read them, and they get their names once the backup is complete. */
final class BackupFiles implements AutoCloseable {

    private final Path folder;
    private final Map<String, Path> partial = new LinkedHashMap<>();
    private final Map<String, Path> finished = new LinkedHashMap<>();
    private final Map<String, OutputStream> streams = new LinkedHashMap<>();

    BackupFiles(Path folder) {
        this.folder = folder;
    }

    Path fileOf(String schema) {
        return folder.resolve(schema + ".sql");
    }

    /** Returns a stream for each schema. */
    Map<String, OutputStream> open(List<String> schemas) throws IOException {
        Files.createDirectories(folder);
        for (String schema : schemas) {
            Path file = Files.createTempFile(folder, schema + ".", ".partial");
            file.toFile().deleteOnExit();
            partial.put(schema, file);
            streams.put(schema, new BufferedOutputStream(Files.newOutputStream(file), 65_536));
        }
        return streams;
    }

    /** Ends the writing, and waits until the content is on disk. From now on the files are never deleted. */
    void finish() throws IOException {
        closeStreams();
        for (Path file : partial.values()) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
        }
        for (Map.Entry<String, Path> file : partial.entrySet()) {
            String name = file.getValue().getFileName().toString().replaceFirst("partial$", "sql");
            finished.put(file.getKey(), Files.move(file.getValue(), folder.resolve(name)));
        }
    }

    /** Lists where the finished files are now. */
    List<String> names() {
        return finished.values().stream().map(Path::toString).toList();
    }

    /** Gives the files their names, replacing those of an earlier backup. */
    void keep() throws IOException {
        for (Map.Entry<String, Path> file : finished.entrySet()) {
            file.setValue(Files.move(file.getValue(), fileOf(file.getKey()), StandardCopyOption.ATOMIC_MOVE));
        }
    }

    private void closeStreams() throws IOException {
        for (OutputStream stream : streams.values()) {
            stream.close();
        }
    }

    /** Deletes the files unless they were finished. */
    @Override
    public void close() throws IOException {
        try {
            closeStreams();
        } finally {
            for (Path file : partial.values()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
