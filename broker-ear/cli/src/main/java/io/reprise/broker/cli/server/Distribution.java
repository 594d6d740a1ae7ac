package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.stream.Stream;

/** The files that the archive holds beside {@code reprise-cli.jar}. */
final class Distribution {
    private Distribution() {}

    /** In a checkout, the EAR and the driver are one folder further up. */
    static Path file(String name) {
        Path folder = jar().resolveSibling(".").normalize();
        return Stream.of(folder.resolve(name), folder.resolveSibling(name))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> ExitCode.USAGE.failure(folder.resolve(name)
                        + " does not exist. Run the command from the unpacked reprise-<version>.zip."));
    }

    private static Path jar() {
        try {
            return Path.of(Distribution.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException malformed) {
            throw new IllegalStateException(malformed);
        }
    }

    static String script(String name) throws IOException {
        return Files.readString(file(name)) + "\n";
    }

    /** Returns the digest by which WildFly identifies the content of a deployment. */
    static String digest(Path archive) throws IOException {
        return hex("SHA-1", Files.readAllBytes(archive));
    }

    static String hex(String algorithm, byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(content));
        } catch (NoSuchAlgorithmException missing) {
            throw ExitCode.FAILED.failure("This Java has no " + algorithm + ", which WildFly's files use.");
        }
    }
}
