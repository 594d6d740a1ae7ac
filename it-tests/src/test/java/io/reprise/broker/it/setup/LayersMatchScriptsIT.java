package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.server.DriverModule;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.LoopbackCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.dmr.ModelNode;
import org.jboss.dmr.ModelType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the management model that the scripts make of {@code standalone-full.xml} with what the Galleon layers would make of it. */
@Tag("system")
class LayersMatchScriptsIT {
    private static final Pattern INTENDED_DIFFERENCES = Pattern.compile(String.join(
            "|",
            // The driver is a deployment in one, and a module in the other.
            "/deployment.*|.*/jdbc-driver/reprise-mariadb-driver.jar.*",
            // Records for the undo script, and the mark of a provisioned server
            "/system-property/reprise\\.(factory\\.|setup\\.|provisioned).*",
            // Galleon adds a subsystem's extension, and WildFly a transport's thread pool and a socket's name.
            "/extension/.*|.*/transport/TCP/thread-pool.*|.*/reprise-cluster/name",
            // The installer generates the identifier, and reprise-prepare.sh requires one.
            "/subsystem/transactions/node-identifier",
            // reprise-prepare.sh checks the key stores.
            ".*/key-store/reprise-cluster-\\w+/required"));

    @Test
    void layersGiveTheSameConfigurationAsTheScripts(@TempDir Path folder) throws Exception {
        Properties input = new Properties();
        input.putAll(LoopbackCertificate.create(folder.resolve("cluster.p12")).clusterProperties());
        input.setProperty("reprise.mode", "replace");
        input.setProperty("reprise.db.url", "jdbc:mariadb://127.0.0.1/unused");
        input.setProperty("reprise.db.user", "reprise");
        input.setProperty("reprise.db.password", "secret");
        input.setProperty("reprise.db.driver", DriverModule.driverJar().toString());
        input.setProperty("reprise.cluster.members", "127.0.0.1[7900]");
        Map<String, String> variables = Map.of(
                "REPRISE_DB_URL", input.getProperty("reprise.db.url"),
                "REPRISE_DB_PASSWORD", input.getProperty("reprise.db.password"),
                "REPRISE_CLUSTER_MEMBERS", input.getProperty("reprise.cluster.members"),
                "REPRISE_CLUSTER_KEYSTORE", input.getProperty("reprise.cluster.keyStore"),
                "REPRISE_CLUSTER_KEYSTORE_PASSWORD", input.getProperty("reprise.cluster.keyStorePassword"));

        recordModels(folder, input);

        Map<String, String> layers = model(folder.resolve("finalized.dmr"));
        layers.putAll(FeaturePack.attributes("layers/standalone/reprise/layer-spec.xml", variables));
        assertThat(differences(model(folder.resolve("single.dmr")), layers)).isEmpty();

        layers.putAll(FeaturePack.attributes("layers/standalone/reprise-cluster/layer-spec.xml", variables));
        Map<String, String> cluster = model(folder.resolve("cluster.dmr"));
        assertThat(differences(cluster, layers)).isEmpty();
        assertThat(protocols(layers)).isNotEmpty().isEqualTo(protocols(cluster));
    }

    /** Runs the scripts on one copy of the configuration, and the pack's {@code finalize.cli} on another. */
    private static void recordModels(Path home, Properties input) throws IOException {
        Path scripts = BrokerEar.file().resolveSibling("server");
        String record = ":read-resource(recursive=true, include-defaults=false) > ";
        Files.write(
                home.resolve("all.cli"),
                List.of(
                        "embed-server --server-config=standalone-full.xml",
                        Files.readString(scripts.resolve("reprise-setup.cli")),
                        record + "single.dmr",
                        Files.readString(scripts.resolve("reprise-cluster.cli")),
                        record + "cluster.dmr",
                        "stop-embedded-server",
                        "embed-server --server-config=copy.xml",
                        "/system-property=reprise.provisioned:add(value=true)",
                        Files.readString(FeaturePack.SOURCES.resolve("resources/wildfly/scripts/finalize.cli"))
                                .replaceAll("(?m)^(embed|stop-embedded)-server$", ""),
                        record + "finalized.dmr",
                        "stop-embedded-server"));
        try (var file = Files.newOutputStream(home.resolve("input.properties"))) {
            input.store(file, null);
        }
        try (ShippedServer server = ShippedServer.unpackInto(home)) {
            Path stock = home.resolve("standalone/configuration/standalone-full.xml");
            Files.copy(stock, stock.resolveSibling("copy.xml"));
            server.run(
                            home,
                            "jboss-cli.sh",
                            "--file=all.cli",
                            "--properties=input.properties",
                            "--resolve-parameter-values")
                    .assertSuccess();
        }
    }

    private static Map<String, String> model(Path response) throws IOException {
        Map<String, String> attributes = new LinkedHashMap<>();
        String text = Files.readString(response).replaceAll("\\e\\[[\\d;]*m", "");
        flatten("", ModelNode.fromString(text).require("result"), attributes);
        return attributes;
    }

    private static void flatten(String path, ModelNode node, Map<String, String> attributes) {
        if (node.getType() == ModelType.OBJECT) {
            attributes.put(path, "");
            node.keys().forEach(key -> flatten(path + "/" + key, node.get(key), attributes));
        } else if (node.isDefined()) {
            String text = node.asString().replace("\"", "");
            attributes.put(path, path.startsWith("/system-property/") ? FeaturePack.resolve(text, Map.of()) : text);
        }
    }

    private static List<String> differences(Map<String, String> scripts, Map<String, String> layers) {
        List<String> paths = Stream.concat(scripts.keySet().stream(), layers.keySet().stream())
                .distinct()
                .toList();
        return paths.stream()
                .filter(path -> !Objects.equals(scripts.get(path), layers.get(path)))
                .filter(path -> paths.stream().noneMatch(other -> other.startsWith(path + "/")))
                .filter(INTENDED_DIFFERENCES.asMatchPredicate().negate())
                .map(path -> "%s: scripts '%s', layers '%s'".formatted(path, scripts.get(path), layers.get(path)))
                .toList();
    }

    private static List<String> protocols(Map<String, String> attributes) {
        return attributes.keySet().stream()
                .filter(path -> path.matches(".*/stack/reprise/protocol/[^/]+"))
                .toList();
    }
}
