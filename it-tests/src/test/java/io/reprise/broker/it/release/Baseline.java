package io.reprise.broker.it.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The compressed text files that record each release; read them with {@code zcat}. They are written by {@code
 * it-tests/src/test/release/record.sh} from a build of the release, and never from the current code.
 */
enum Baseline {
    DATABASE("database.sql.gz"),
    /** Written with {@code reprise.upgrade.hold}, at the release's lowest format level. From release 1.0.0 on. */
    HELD_DATABASE("held-database.sql.gz"),
    /** The {@link StoredSettings} of {@link #DATABASE}. Release 1.6.0 read those of all earlier dumps, whose defaults it had kept. */
    SETTINGS("stored-settings.txt.gz");

    private final String fileName;

    Baseline(String fileName) {
        this.fileName = fileName;
    }

    boolean exists(String release) {
        return Files.exists(Release.HOME.resolve(release).resolve(fileName));
    }

    List<String> lines(String release) throws IOException {
        try (InputStream in = new GZIPInputStream(
                Files.newInputStream(Release.HOME.resolve(release).resolve(fileName)))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    void write(String release, Collection<String> lines) throws IOException {
        try (OutputStream out = new GZIPOutputStream(
                Files.newOutputStream(Release.HOME.resolve(release).resolve(fileName)))) {
            out.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}
