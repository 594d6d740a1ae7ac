package io.reprise.broker.it.suite;

import io.reprise.broker.it.campaign.Campaign;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.jandex.IndexWriter;
import org.jboss.jandex.Indexer;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the broker's EAR that deploys faster, for suites that restart a server. Each jar contains the annotation index that WildFly
 * would otherwise compute at every start. The released EAR has no indexes, so that its libraries keep their published checksums.
 */
public final class IndexedEar {

    private static @Nullable Path file;

    private IndexedEar() {}

    /** Returns the copy, or the released EAR in campaigns and benchmarks, whose results are published. */
    public static synchronized Path file() {
        if (file == null) {
            file = Campaign.isLongForm() || Campaign.assertsTimes() ? BrokerEar.file() : create();
        }
        return file;
    }

    private static Path create() {
        try {
            Path folder = Files.createTempDirectory("indexed-ear");
            Path copy = Files.copy(BrokerEar.file(), folder.resolve(BrokerEar.NAME));
            folder.toFile().deleteOnExit();
            copy.toFile().deleteOnExit();
            addIndexes(copy);
            return copy;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void addIndexes(Path archive) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(archive, Map.of("noCompression", true))) {
            for (Path nested : find(zip.getPath("/"), ".jar", ".war", ".rar")) {
                Path unpacked = archive.resolveSibling(nested.getFileName().toString());
                Files.move(nested, unpacked);
                addIndexes(unpacked);
                Files.move(unpacked, nested);
            }
            writeIndex(zip.getPath(archive.toString().endsWith(".war") ? "/WEB-INF/classes" : "/"));
        }
    }

    private static void writeIndex(Path root) throws IOException {
        Indexer indexer = new Indexer();
        for (Path type : find(root, ".class")) {
            indexer.index(new ByteArrayInputStream(Files.readAllBytes(type)));
        }
        Path index = Files.createDirectories(root.resolve("META-INF")).resolve("jandex.idx");
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(index))) {
            new IndexWriter(out).write(indexer.complete());
        }
    }

    private static List<Path> find(Path root, String... suffixes) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(path -> Stream.of(suffixes).anyMatch(path.toString()::endsWith))
                    .toList();
        }
    }
}
