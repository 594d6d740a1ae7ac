package io.reprise.broker.it.junit;

import io.reprise.broker.it.process.FileTree;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The folders of the kit's servers. Each is named after the process that started its server. */
record ServerFolders(Path parent) {
    static final ServerFolders OF_PROJECT = new ServerFolders(Path.of("target").toAbsolutePath());

    private static final String PREFIX = "reprise-server-";
    private static final int KEPT_LOGS = 3;

    Path own() {
        return parent.resolve(PREFIX + ProcessHandle.current().pid());
    }

    /** Deletes the folders of processes that have ended, except for the latest logs. */
    void deleteOld() {
        List<File> ended = children(parent.toFile())
                .filter(folder -> folder.getName().matches(PREFIX + "\\d{1,18}"))
                .filter(folder -> ProcessHandle.of(
                                Long.parseLong(folder.getName().substring(PREFIX.length())))
                        .isEmpty())
                .sorted(Comparator.comparingLong(folder -> -new File(folder, "log").lastModified()))
                .toList();
        ended.stream().limit(KEPT_LOGS).map(File::toPath).forEach(ServerFolders::reduceToLog);
        ended.stream().skip(KEPT_LOGS).forEach(ServerFolders::delete);
    }

    static void reduceToLog(Path folder) {
        children(folder.toFile())
                .filter(child -> !child.getName().equals("log"))
                .forEach(ServerFolders::delete);
    }

    private static Stream<File> children(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    private static void delete(File file) {
        try {
            FileTree.delete(file.toPath());
        } catch (IOException inUse) {
            // Another test JVM is deleting it too, or a program has it open. The next start tries again.
        }
    }
}
