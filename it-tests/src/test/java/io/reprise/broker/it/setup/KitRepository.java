package io.reprise.broker.it.setup;

import io.reprise.broker.it.server.DriverModule;
import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** A local Maven repository with the kit of this build. Everything else is linked from the build's repository, which gets no Reprise. */
final class KitRepository {
    private static final Path ROOT = Path.of("..");
    private static final Map<String, String> MODULES = Map.of(
            "broker-model", "broker-model", "reprise-database", "it-tests/database", "reprise-test", "it-tests/kit");

    private KitRepository() {}

    static Path create(Path repository) throws IOException {
        String driver = DriverModule.driverJar().toString();
        Path ofBuild = Path.of(driver.substring(0, driver.lastIndexOf("/org/mariadb/")));
        linkAllBut("io", ofBuild, repository);
        linkAllBut("reprise", ofBuild.resolve("io"), repository.resolve("io"));
        install(repository, "reprise", ROOT.resolve("pom.xml"), ".pom");
        for (var module : MODULES.entrySet()) {
            String artifact = module.getKey();
            Path source = ROOT.resolve(module.getValue());
            install(repository, artifact, source.resolve("pom.xml"), ".pom");
            install(repository, artifact, source.resolve("target/" + artifact + ".jar"), ".jar");
        }
        return repository;
    }

    private static void linkAllBut(String name, Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.filter(path -> !path.endsWith(name)).toList()) {
                Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
            }
        }
    }

    private static void install(Path repository, String artifact, Path file, String extension) throws IOException {
        String version = BuildInfo.current().version();
        Path folder = Files.createDirectories(repository.resolve(Path.of("io/reprise/broker", artifact, version)));
        Files.copy(file, folder.resolve(artifact + "-" + version + extension));
    }
}
