package io.reprise.broker.it.setup;

import io.reprise.broker.it.setup.ShippedServer.ProgramResult;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.build.BuildInfo;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The distribution, unpacked with its permissions, and its {@code reprise server} commands. */
public final class UnpackedArchive {
    private static final String NAME = "reprise-" + BuildInfo.current().version();

    private final Path folder;

    public UnpackedArchive(Path parent) throws IOException {
        this(parent, file());
    }

    UnpackedArchive(Path parent, Path archive) throws IOException {
        String name = archive.getFileName().toString().replace(".zip", "");
        folder = parent.resolve(name);
        try (FileSystem zip = FileSystems.newFileSystem(archive, Map.of("enablePosixFileAttributes", true));
                Stream<Path> entries = Files.walk(zip.getPath(name))) {
            for (Path entry : entries.filter(Files::isRegularFile).toList()) {
                Path file = parent.resolve(entry.toString());
                Files.createDirectories(file.getParent());
                Files.setPosixFilePermissions(Files.copy(entry, file), Files.getPosixFilePermissions(entry));
            }
        }
    }

    static Path file() {
        return BrokerEar.file().resolveSibling(NAME + ".zip");
    }

    Path folder() {
        return folder;
    }

    public ProgramResult install(ShippedServer server, TestSchema schema, String... options) {
        Map<String, String> variables = Map.of(
                "REPRISE_DB_PASSWORD", schema.password(),
                "REPRISE_USER", Installation.USER,
                "REPRISE_PASSWORD", Installation.PASSWORD);
        return run(server, variables, List.of("install", "--db-url", schema.jdbcUrl()), options);
    }

    ProgramResult uninstall(ShippedServer server, String... options) {
        return run(server, Map.of(), List.of("uninstall"), options);
    }

    private ProgramResult run(
            ShippedServer server, Map<String, String> variables, List<String> command, String... options) {
        String[] arguments = Stream.of(
                        List.of("server"),
                        command,
                        List.of("--controller", "127.0.0.1:" + ShippedServer.MANAGEMENT_PORT),
                        List.of(options))
                .flatMap(List::stream)
                .toArray(String[]::new);
        return server.run(
                folder.getParent(), variables, folder.resolve("reprise").toString(), arguments);
    }
}
