package io.reprise.broker.it.setup;

import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.server.DriverModule;
import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A temporary local Maven repository with the artifacts of this build. Everything else is linked from the build's repository, which gets
 * no Reprise.
 */
final class LocalRepository implements AutoCloseable {
    private static final Path ROOT = Path.of("..");
    private static final String JIT_OPTIONS = System.getProperty("test.jit.args", "");

    /** The Maven command, with the options that make its test JVMs and servers start faster. */
    static final String MVN = "mvn -B -ntp '-DargLine=%s' '-Dreprise.test.javaOptions=%s' "
            .formatted(JIT_OPTIONS, System.getProperty("test.server.jit.args", ""));

    private final Path repository;

    /** Fills a folder that does not exist yet. */
    LocalRepository(Path repository) throws IOException {
        this.repository = repository;
        String driver = DriverModule.driverJar().toString();
        Path ofBuild = Path.of(driver.substring(0, driver.lastIndexOf("/org/mariadb/")));
        linkAllBut("io", ofBuild, repository);
        linkAllBut("reprise", ofBuild.resolve("io"), repository.resolve("io"));
        install("reprise", ".");
        install("broker-model", "broker-model", ".jar");
        install("broker-ejb", "broker-ejb", ".jar");
        install("broker-rar", "broker-rar", "-classes.jar");
        install("broker-ear", "broker-ear", ".ear");
        install("reprise-cli", "broker-ear/cli", ".jar");
        install("reprise-galleon-pack", "broker-ear/feature-pack", ".zip");
        install("reprise-database", "it-tests/database", ".jar");
        install("reprise-embedded", "it-tests/embedded", ".jar");
        install("reprise-test", "it-tests/kit", ".jar");
        install("reprise-launcher", "it-tests/launcher", ".jar");
        install("reprise-application-parent", "it-tests/application-parent");
        install("reprise-archetype", "it-tests/archetype", ".jar");
    }

    /** Returns the variables that make Maven use this repository and the tests' JDK. */
    Map<String, String> environment() {
        return Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "MAVEN_OPTS",
                JIT_OPTIONS + " -Dmaven.repo.local=" + repository);
    }

    /** Deletes the folder. JUnit would warn about each link in it. */
    @Override
    public void close() throws IOException {
        FileTree.delete(repository);
    }

    private static void linkAllBut(String name, Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.filter(path -> !path.endsWith(name)).toList()) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }

    private void install(String artifact, String module, String... suffixes) throws IOException {
        String version = BuildInfo.current().version();
        String name = artifact + "-" + version;
        Path folder = Files.createDirectories(repository.resolve(Path.of("io/reprise/broker", artifact, version)));
        Files.copy(ROOT.resolve(Path.of(module, "pom.xml")), folder.resolve(name + ".pom"));
        for (String suffix : suffixes) {
            Files.copy(ROOT.resolve(Path.of(module, "target", artifact + suffix)), folder.resolve(name + suffix));
        }
    }
}
