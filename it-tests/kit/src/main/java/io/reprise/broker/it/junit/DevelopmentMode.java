package io.reprise.broker.it.junit;

import io.reprise.broker.it.database.ExistingMariaDb;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerFailure;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.BrokerDatabase;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.zip.ZipFile;

/**
 * The main class of an application's {@code mvn -Pdev}. It prepares the kit's server as for one test class, and deploys the application
 * after each build. When the JVM ends, the kit stops the server and deletes its data.
 */
public final class DevelopmentMode {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** Strong references, because a logger that is garbage-collected loses its level. */
    private static final List<Logger> VERBOSE_LOGGERS =
            List.of(Logger.getLogger("org.jboss"), Logger.getLogger("org.xnio"), Logger.getLogger("org.wildfly"));

    private final DevelopmentOptions options;
    private final PrintStream out;

    private DevelopmentMode(DevelopmentOptions options, PrintStream out) {
        this.options = options;
        this.out = out;
    }

    public static void main(String[] arguments) throws InterruptedException {
        VERBOSE_LOGGERS.forEach(logger -> logger.setLevel(Level.WARNING));
        try {
            new DevelopmentMode(DevelopmentOptions.of(System.getProperties()), System.out).run();
        } catch (RuntimeException failure) {
            System.out.println("Reprise can't run: " + failure.getMessage());
            // After a return, Maven would close the class loader that the shutdown hooks need.
            System.exit(1);
        }
    }

    private void run() throws InterruptedException {
        out.println("Starting MariaDB, WildFly and Reprise …");
        ServerAccess server = ServerEnvironment.bootUntilExit(administrator(), options.httpPort());
        TestEnvironment environment = ServerEnvironment.connect(server);
        options.definitions().forEach(new TestBroker(environment.driver(), environment.files())::loadDefinitions);
        environment.databases().prepare(options.datasource());
        printConnectionDetails(server);
        deployEachBuild(server);
    }

    private static ApplicationUser administrator() {
        ApplicationUser generated = ServerEnvironment.newUser("admin");
        String password = System.getenv().getOrDefault("REPRISE_ADMIN_PASSWORD", "");
        return password.isEmpty() ? generated : new ApplicationUser(generated.name(), password, generated.roles());
    }

    private void printConnectionDetails(ServerAccess server) {
        String root = server.client().server() + "/reprise";
        ApplicationUser user = server.user();
        out.println("Reprise is running. User " + user.name() + ", password " + user.password());
        out.println("  console     " + root + "/console/");
        out.println("  cli         export REPRISE_URL=" + root + " REPRISE_USER=" + user.name() + " REPRISE_PASSWORD='"
                + user.password().replace("'", "'\\''") + "'");
        if (options.datasource() != null) {
            BrokerDatabase tables = server.schema().access();
            boolean isExisting = ExistingMariaDb.of(System.getProperties()).isPresent();
            out.println("  tables      " + tables.url().replaceFirst("\\?.*", "") + ", user " + tables.user()
                    + (isExisting ? "" : ", password " + tables.password()));
        }
        out.println("  server log  " + server.folder().resolve("log").resolve("console.log"));
        out.println("\"mvn package\" redeploys the application. Ctrl-C stops the server, and deletes its data.");
    }

    private void deployEachBuild(ServerAccess server) throws InterruptedException {
        ServerManagement management = ServerManagement.connect(server.managementPort());
        Optional<FileTime> deployed = Optional.empty();
        while (true) {
            Optional<FileTime> built = completedAt(options.archive());
            if (built.isPresent() && !built.equals(deployed)) {
                deployed = built;
                deploy(management, server.client().server());
            }
            Thread.sleep(INTERVAL.toMillis());
        }
    }

    /** Returns empty while Maven is writing the archive: a zip file's directory comes last. */
    private static Optional<FileTime> completedAt(Path archive) {
        try {
            FileTime modified = Files.getLastModifiedTime(archive);
            new ZipFile(archive.toFile()).close();
            return Optional.of(modified);
        } catch (IOException incomplete) {
            return Optional.empty();
        }
    }

    /** A build that the server refuses does not end the run, so that the next one can fix it. */
    private void deploy(ServerManagement management, URI server) {
        String name = options.archive().getFileName().toString();
        try {
            management.deploy(options.archive());
            out.println("Deployed " + name + " on " + server);
        } catch (ServerFailure refused) {
            out.println(refused.getMessage());
        }
    }
}
