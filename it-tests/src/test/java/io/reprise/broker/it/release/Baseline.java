package io.reprise.broker.it.release;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
    HTTP_API("http-api.txt.gz"),
    JAVA_API("java-api.txt.gz"),
    SETTINGS("settings.txt.gz"),
    NAMES("names.txt.gz");

    /** The commit that released schema V9. */
    static final String V9 = "5bd5ee7";

    /** The commit that released schema V12. */
    static final String V12 = "c9bfaacf";

    /** The commit that released schema V18. */
    static final String V18 = "fee60562";

    /** Release 1.0.0, with schema V22. */
    static final String V22 = "cf9b8501";

    /** Release 1.1.0, with schema V24. */
    static final String V24 = "4dcf27c8";

    /** Release 1.2.0, with schema V27. */
    static final String V27 = "07e407ae";

    /** Release 1.3.0, with schema V29. */
    static final String V29 = "f912b788";

    /** Release 1.4.0, with schema V30. */
    static final String V30 = "3fb28625";

    static final List<String> RELEASES = List.of(V9, V12, V18, V22, V24, V27, V29, V30);

    private static final Path FOLDER = Path.of("src", "test", "release");

    private final String fileName;

    Baseline(String fileName) {
        this.fileName = fileName;
    }

    boolean exists(String release) {
        return Files.exists(FOLDER.resolve(release).resolve(fileName));
    }

    List<String> lines(String release) throws IOException {
        try (InputStream in =
                new GZIPInputStream(Files.newInputStream(FOLDER.resolve(release).resolve(fileName)))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    void write(String release, Collection<String> lines) throws IOException {
        try (OutputStream out = new GZIPOutputStream(
                Files.newOutputStream(FOLDER.resolve(release).resolve(fileName)))) {
            out.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}
