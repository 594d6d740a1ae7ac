package io.reprise.broker.it.server;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Properties;

/** Writes the server's system properties to an owner-only file, to keep passwords out of the process list. */
final class PropertiesFile {

    private PropertiesFile() {}

    static Path path(Path baseDirectory) {
        return baseDirectory.resolve("configuration").resolve("reprise.properties");
    }

    static void write(Path baseDirectory, Map<String, String> values) throws IOException {
        Path file = path(baseDirectory);
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        Properties properties = new Properties();
        properties.putAll(values);
        try (OutputStream out = Files.newOutputStream(file)) {
            properties.store(out, null);
        }
    }
}
