package io.reprise.broker.it.release;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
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
    HTTP_API("http-api.txt.gz"),
    JAVA_API("java-api.txt.gz");

    /** The commit that released schema V9. */
    static final String V9 = "5bd5ee7";

    /** The commit that released schema V12. */
    static final String V12 = "c9bfaacf";

    /** The commit that released schema V18. */
    static final String V18 = "fee60562";

    private static final Path FOLDER = Path.of("src", "test", "release");

    private final String fileName;

    Baseline(String fileName) {
        this.fileName = fileName;
    }

    /** Records the release whose classes are on the class path. The arguments are its commit and its OpenAPI document. */
    public static void main(String[] args) throws IOException, SQLException {
        HTTP_API.write(args[0], HttpApi.describe(new ObjectMapper().readTree(new File(args[1]))));
        JAVA_API.write(args[0], JavaApi.describe());
        DATABASE.write(args[0], SampleData.dump());
    }

    List<String> lines(String release) throws IOException {
        try (InputStream in =
                new GZIPInputStream(Files.newInputStream(FOLDER.resolve(release).resolve(fileName)))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private void write(String release, Collection<String> lines) throws IOException {
        try (OutputStream out = new GZIPOutputStream(
                Files.newOutputStream(FOLDER.resolve(release).resolve(fileName)))) {
            out.write((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}
