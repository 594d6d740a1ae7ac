package io.reprise.broker.it.portable;

import io.reprise.broker.it.fixture.SpringLibraries;
import io.reprise.broker.it.portable.comparison.ComparisonServlet;
import io.reprise.broker.it.portable.comparison.UserScenarios;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.setup.ShippedServer;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.asset.StringAsset;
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
            application.addClass(FactoryOnArtemis.class).setWebXML(describedFactory("""
                    <property><name>connectors</name><value>in-vm</value></property>"""));
        } else {
            application
                    .addClass(FactoryOnReprise.class)
                    .setManifest(Archives.ADAPTER_MANIFEST)
                    .setWebXML(describedFactory("""
                    <resource-adapter>broker-ear.ear#broker-rar.rar</resource-adapter>
                    <user/><password/><client-id/>
                    <property><name>connectionMode</name><value>managed</value></property>"""));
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

    private static StringAsset describedFactory(String elements) {
        return new StringAsset("""
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                  <jms-connection-factory><name>java:app/comparison/described</name>%s</jms-connection-factory>
                </web-app>""".formatted(elements));
    }

    /** Adds the restricted user to the server, with its one right on Artemis. */
    static void addRestrictedUser(ServerManagement management) {
        RemoteClient.addUser(
                management, new ApplicationUser(UserScenarios.USER, UserScenarios.PASSWORD, List.of("reprise-client")));
        String match = "jms.queue." + UserScenarios.OPEN_QUEUE;
        management.call(RemoteClient.add("security-setting", match));
        ModelNode role = RemoteClient.add("security-setting", match, "role", "reprise-client");
        role.get("send").set(true);
        management.call(role);
    }

    /** Gives the restricted user the same right on Reprise. */
    static void restrictUser(RepriseClient broker) {
        broker.configure(
                "POST", "aclProfiles", Map.of("aclProfileName", "replies", "clientConnectDefaultAction", "allow"));
        broker.configure(
                "POST",
                "aclProfiles/replies/publishTopicExceptions",
                Map.of("publishTopicException", "#P2P/QUE/" + UserScenarios.OPEN_QUEUE));
        broker.configure(
                "POST",
                "clientUsernames",
                Map.of("clientUsername", UserScenarios.USER, "aclProfileName", "replies", "enabled", true));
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
