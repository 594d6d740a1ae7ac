package io.reprise.broker.it.server;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Objects;

/** Installs the MariaDB driver as a module in the server's own module folder. */
public final class DriverModule {

    private DriverModule() {}

    static Path folder(Path baseDirectory) {
        return baseDirectory.resolve("modules");
    }

    /** Copies the driver from this process's class path. */
    static void add(Path baseDirectory) throws IOException {
        Path main = Files.createDirectories(folder(baseDirectory)
                .resolve("org")
                .resolve("mariadb")
                .resolve("jdbc")
                .resolve("main"));
        Files.copy(driverJar(), main.resolve("mariadb-java-client.jar"));
        Files.writeString(main.resolve("module.xml"), """
                <module xmlns="urn:jboss:module:1.9" name="org.mariadb.jdbc">
                    <resources>
                        <resource-root path="mariadb-java-client.jar"/>
                    </resources>
                    <dependencies>
                        <module name="java.logging"/>
                        <module name="java.management"/>
                        <module name="java.naming"/>
                        <module name="java.security.sasl"/>
                        <module name="java.sql"/>
                        <module name="java.transaction.xa"/>
                    </dependencies>
                </module>
                """);
    }

    public static Path driverJar() {
        CodeSource source = Objects.requireNonNull(
                org.mariadb.jdbc.Driver.class.getProtectionDomain().getCodeSource());
        try {
            return Path.of(source.getLocation().toURI());
        } catch (URISyntaxException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
