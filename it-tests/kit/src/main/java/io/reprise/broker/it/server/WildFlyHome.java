package io.reprise.broker.it.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * An unpacked WildFly distribution. It is never modified, because every server has its own base directory.
 *
 * @param folder the folder that contains {@code jboss-modules.jar}
 */
public record WildFlyHome(Path folder) {

    /** The system property that names the folder. The build sets it to the distribution that it unpacked. */
    public static final String PROPERTY = "reprise.wildfly.home";

    private static final Path PROFILE = Path.of("configuration", ServerConfiguration.FILE);

    public WildFlyHome {
        folder = folder.toAbsolutePath();
        if (!Files.isRegularFile(folder.resolve("jboss-modules.jar"))) {
            throw new ServerFailure("There is no WildFly in " + folder + ": it has no jboss-modules.jar");
        }
    }

    /** Returns the distribution named by {@link #PROPERTY}, or else by the property {@code jboss.home} or the variable {@code JBOSS_HOME}. */
    public static WildFlyHome fromBuild() {
        return Stream.of(System.getProperty(PROPERTY), System.getProperty("jboss.home"), System.getenv("JBOSS_HOME"))
                .filter(location -> location != null && !location.isBlank())
                .findFirst()
                .map(location -> new WildFlyHome(Path.of(location)))
                .orElseThrow(() -> new ServerFailure("WildFly's location is not set. Give its folder with -D" + PROPERTY
                        + "=…, -Djboss.home=… or the variable JBOSS_HOME"));
    }

    /** Returns the full profile with an embedded Artemis, which WildFly Preview ships only as an example. */
    public Path fullProfile() {
        Path example = folder.resolve("docs/examples/configs/standalone-activemq-embedded.xml");
        return Files.exists(example) ? example : standalone().resolve(PROFILE);
    }

    /** Gives a base directory the {@linkplain #fullProfile full profile}. */
    public void copyFullProfileTo(Path baseDirectory) throws IOException {
        Files.copy(fullProfile(), baseDirectory.resolve(PROFILE), StandardCopyOption.REPLACE_EXISTING);
    }

    Path standalone() {
        return folder.resolve("standalone");
    }
}
