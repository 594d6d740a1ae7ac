package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.reprise.broker.cli.migrate.ApplicationFiles;
import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * The files of a deployment, including those of nested archives.
 *
 * @param path an archive, an exploded folder or a descriptor such as {@code shop-ds.xml}
 */
record DeployedContent(String name, Path path, boolean enabled) {
    private static final Pattern FOREIGN_TEXTS =
            Pattern.compile("(?!.*!/io/reprise/broker/).*\\.(xml|MF|properties|class)");
    private static final Pattern BUILD = Pattern.compile(".*/io/reprise/broker/model/build/build\\.properties");

    private static final int BLOCK_BYTES = 1 << 20;

    /** Longer than any text that is searched for, also with line breaks in it. */
    private static final int OVERLAP_CHARS = 256;

    /** @param complete false if a part of the deployment cannot be read */
    record Mentions(Set<String> texts, boolean complete) {}

    /** Returns those of the ASCII texts that occur in a descriptor, a manifest or a class that is not Reprise's own. */
    Mentions mentions(List<String> texts) {
        Set<String> found = new TreeSet<>();
        AtomicBoolean complete = new AtomicBoolean(true);
        new ApplicationFiles(
                        FOREIGN_TEXTS,
                        (location, content) -> search(content, texts, found),
                        unreadable -> complete.set(false))
                .visit(path, name);
        return new Mentions(found, complete.get());
    }

    private static void search(InputStream content, List<String> texts, Set<String> found) throws IOException {
        String window = "";
        for (byte[] block = content.readNBytes(BLOCK_BYTES);
                block.length > 0;
                block = content.readNBytes(BLOCK_BYTES)) {
            window = window.substring(Math.max(0, window.length() - OVERLAP_CHARS)) + new String(block, ISO_8859_1);
            // A manifest continues a long line after a space.
            String joined = window.replace("\r\n ", "").replace("\n ", "");
            texts.stream().filter(joined::contains).forEach(found::add);
        }
    }

    /** Describes the build of a {@code broker-ear.ear}. The earliest releases did not record theirs, and a damaged one can be replaced. */
    String brokerVersion() {
        List<BuildInfo> builds = new ArrayList<>();
        new ApplicationFiles(BUILD, (location, content) -> builds.add(BuildInfo.read(content)), damaged -> {})
                .visit(path, name);
        return builds.isEmpty() ? "an unknown version" : builds.get(0).describe();
    }
}
