package io.reprise.broker.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The files of a deployment, including those of nested archives.
 *
 * @param path an archive, an exploded folder or a descriptor such as {@code shop-ds.xml}
 */
record DeployedContent(String name, Path path, boolean enabled) {
    private static final int MAX_NESTING = 4;
    private static final int MAX_FILE_BYTES = 4 << 20;

    private interface Visitor {
        void visit(String name, InputStream content) throws IOException;
    }

    /** Returns those of the ASCII texts that occur in a descriptor, a manifest or a class that is not Reprise's own. */
    Set<String> mentions(List<String> texts) throws IOException {
        Set<String> found = new TreeSet<>();
        visit((file, content) -> {
            if (file.matches(".*\\.(xml|MF|properties|class)") && !file.startsWith("io/reprise/broker/")) {
                // A manifest continues a long line after a space.
                String text = new String(content.readNBytes(MAX_FILE_BYTES), ISO_8859_1)
                        .replace("\r\n ", "")
                        .replace("\n ", "");
                texts.stream().filter(text::contains).forEach(found::add);
            }
        });
        return found;
    }

    /** Describes the build of a {@code broker-ear.ear}. The earliest releases did not record theirs. */
    String brokerVersion() throws IOException {
        List<BuildInfo> builds = new ArrayList<>();
        if (Files.exists(path)) {
            visit((file, content) -> {
                if (file.endsWith("io/reprise/broker/model/build/build.properties")) {
                    builds.add(BuildInfo.read(content));
                }
            });
        }
        return builds.isEmpty() ? "an unknown version" : builds.get(0).describe();
    }

    private void visit(Visitor visitor) throws IOException {
        try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                try (InputStream content = Files.newInputStream(file)) {
                    if (file.equals(path) && !name.endsWith(".xml")) {
                        visitArchive(content, 1, visitor);
                    } else {
                        visitFile(file.equals(path) ? name : file.toString(), content, 0, visitor);
                    }
                }
            }
        }
    }

    private static void visitFile(String file, InputStream content, int depth, Visitor visitor) throws IOException {
        if (depth < MAX_NESTING && file.matches(".*\\.[ejrsw]ar")) {
            visitArchive(content, depth + 1, visitor);
        } else {
            visitor.visit(file, content);
        }
    }

    /** The stream is left open, because it may be an entry of the enclosing archive. */
    private static void visitArchive(InputStream archive, int depth, Visitor visitor) throws IOException {
        ZipInputStream zip = new ZipInputStream(archive, ISO_8859_1);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            visitFile(entry.getName(), zip, depth, visitor);
        }
    }
}
