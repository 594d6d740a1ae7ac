package io.reprise.broker.it.suite;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Locates the built {@code broker-ear.ear}. */
public final class BrokerEar {

    /** The deployment name, which is also the prefix of the adapter's name. */
    public static final String NAME = "broker-ear.ear";

    /** The name of its adapter, as in {@code @ResourceAdapter}. */
    public static final String ADAPTER = NAME + "#broker-rar.rar";

    /** The system property that names the file. */
    public static final String PROPERTY = "reprise.ear";

    private static @Nullable Path extracted;

    private BrokerEar() {}

    /**
     * Returns the file named by {@code -Dreprise.ear=…}, or else a temporary copy of the EAR in the kit's jar.
     *
     * @throws IllegalStateException if the file is missing or is not called {@value #NAME}
     */
    public static Path file() {
        @Nullable String location = System.getProperty(PROPERTY);
        if (location == null || location.isBlank()) {
            return bundled();
        }
        Path file = Path.of(location).toAbsolutePath().normalize();
        if (!Files.isRegularFile(file)) {
            throw new IllegalStateException("There is no " + file + ": build it with mvn package");
        }
        if (!file.endsWith(NAME)) {
            throw new IllegalStateException(
                    file + " must be called " + NAME + ", because that is part of the adapter's name");
        }
        return file;
    }

    private static synchronized Path bundled() {
        if (extracted == null) {
            extracted = extract();
        }
        return extracted;
    }

    private static Path extract() {
        try (InputStream ear = BrokerEar.class.getResourceAsStream(NAME)) {
            if (ear == null) {
                throw new IllegalStateException(
                        NAME + " is not on the class path. Run mvn package, or set -D" + PROPERTY + " to the file");
            }
            Path folder = Files.createTempDirectory("reprise-ear");
            Path file = folder.resolve(NAME);
            folder.toFile().deleteOnExit();
            file.toFile().deleteOnExit();
            Files.copy(ear, file);
            return file;
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot copy " + NAME + " to a temporary folder", failure);
        }
    }
}
