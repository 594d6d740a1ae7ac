package io.reprise.broker.it.portable;

import io.reprise.broker.it.fixture.SpringLibraries;
import io.reprise.broker.it.portable.comparison.ComparisonServlet;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.ShippedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * Checks what one application observes on each broker against {@code portable/observations.txt}. That file has Artemis's result for
 * every scenario. Where Reprise's differs, an indented line follows, with the row of docs/artemis.md that explains it.
 */
final class Comparison {
    private static final String ARROW = " -> ";

    private Comparison() {}

    /** Runs the scenarios on the running server, and saves the results under {@code target/it}. */
    static List<String> observe(String broker) throws Exception {
        WebArchive application = Archives.war("comparison")
                .addPackage(ComparisonServlet.class.getPackage())
                .addAsLibraries(SpringLibraries.withCamel());
        if (broker.equals("artemis")) {
            application.addClass(FactoryOnArtemis.class);
        } else {
            application.addClass(FactoryOnReprise.class).setManifest(Archives.ADAPTER_MANIFEST);
        }
        try (ServerManagement management = ShippedServer.management()) {
            management.deploy(application);
            try {
                List<String> observed = new ApplicationClient("/comparison/observe").run("");
                Files.write(ShippedServer.HOME.resolveSibling("observations-" + broker + ".txt"), observed);
                return observed;
            } finally {
                management.undeploy(application.getName());
            }
        }
    }

    static List<String> onArtemis() throws IOException {
        return lines().stream().filter(line -> !isDifference(line)).toList();
    }

    static List<String> onReprise() throws IOException {
        List<String> expected = new ArrayList<>();
        for (String line : lines()) {
            expected.add(
                    isDifference(line)
                            ? label(expected.remove(expected.size() - 1)) + line.substring(line.indexOf(ARROW))
                            : line);
        }
        return expected;
    }

    /** Returns the names of the manual's rows. */
    static List<String> differences() throws IOException {
        return lines().stream()
                .filter(Comparison::isDifference)
                .map(Comparison::label)
                .distinct()
                .toList();
    }

    private static boolean isDifference(String line) {
        return line.startsWith(" ");
    }

    private static String label(String line) {
        return line.substring(0, line.indexOf(ARROW)).strip();
    }

    private static List<String> lines() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/portable/observations.txt"));
    }
}
