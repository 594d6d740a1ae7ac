package io.reprise.broker.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.suite.BrokerEar;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;

/** Builds the EAR of the previous release from the repository's history, and keeps it in {@code ~/.cache/reprise}. Needs Git and Maven. */
final class PreviousRelease {

    private static final String COMMIT = "fee605623649b13c71ca5f8dbab1a91cccfd7e8b";
    private static final Path CACHED =
            Path.of(System.getProperty("user.home"), ".cache", "reprise", COMMIT, BrokerEar.NAME);
    private static final Path WORK = Path.of("target", "previous-release").toAbsolutePath();

    private PreviousRelease() {}

    static Path ear() throws IOException, InterruptedException {
        if (!Files.exists(CACHED)) {
            Path built = build();
            // Another build on this machine must never see half a file.
            Path partial = Files.createTempFile(Files.createDirectories(CACHED.getParent()), "ear", ".part");
            Files.copy(built, partial, StandardCopyOption.REPLACE_EXISTING);
            Files.move(partial, CACHED, StandardCopyOption.ATOMIC_MOVE);
            FileTree.delete(WORK);
        }
        return CACHED;
    }

    /** Leaves out the tests, which would take most of the time to compile. */
    private static Path build() throws IOException, InterruptedException {
        FileTree.delete(WORK);
        String archive = Files.createDirectories(WORK).resolve("source.tar").toString();
        run(Path.of(".."), "git", "archive", "--output", archive, COMMIT, ":(exclude)*/src/test/*");
        run(WORK, "tar", "-xf", archive);
        run(
                WORK,
                "mvn",
                "-B",
                "-q",
                "-T1",
                "-Dquick",
                "-DskipTests",
                "-Dreprise.commit=" + COMMIT,
                "-pl",
                "broker-ear",
                "-am",
                "package");
        return WORK.resolve("broker-ear/target").resolve(BrokerEar.NAME);
    }

    private static void run(Path folder, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        // The outer build exports its own options and root folder.
        builder.environment()
                .keySet()
                .removeAll(Set.of("MAVEN_CMD_LINE_ARGS", "MAVEN_PROJECTBASEDIR", "MAVEN_BASEDIR"));
        builder.environment().putIfAbsent("MAVEN_OPTS", System.getProperty("test.jit.args", ""));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor())
                .as("%s (a shallow clone needs 'git fetch --unshallow'):%n%s", builder.command(), output)
                .isZero();
    }
}
