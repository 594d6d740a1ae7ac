package io.reprise.broker.it.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/**
 * An unpacked WildFly distribution. It is never modified, because every server has its own base directory.
 *
 * @param folder the folder that contains {@code jboss-modules.jar}
 */
public record WildFlyHome(Path folder) {

    /** The system property that names the folder. The build sets it to the distribution that it unpacked. */
    public static final String PROPERTY = "reprise.wildfly.home";

    public WildFlyHome {
        folder = folder.toAbsolutePath();
        if (!Files.isRegularFile(folder.resolve("jboss-modules.jar"))) {
            throw new ServerFailure("There is no WildFly in " + folder + ": it has no jboss-modules.jar");
        }
    }

    /** Returns the distribution named by {@link #PROPERTY}. */
    public static WildFlyHome fromBuild() {
        @Nullable String location = System.getProperty(PROPERTY);
        if (location == null || location.isBlank()) {
            throw new ServerFailure("WildFly's location is not set. Give its folder with -D" + PROPERTY + "=…");
        }
        return new WildFlyHome(Path.of(location));
    }

    /** Gives a base directory the full profile with an embedded Artemis, which WildFly Preview ships only as an example. */
    public void copyFullProfileTo(Path baseDirectory) throws IOException {
        Path example = folder.resolve("docs/examples/configs/standalone-activemq-embedded.xml");
        Path profile = Path.of("configuration", ServerConfiguration.FILE);
        Files.copy(
                Files.exists(example) ? example : standalone().resolve(profile),
                baseDirectory.resolve(profile),
                StandardCopyOption.REPLACE_EXISTING);
    }

    Path standalone() {
        return folder.resolve("standalone");
    }
}
