package io.reprise.broker.it.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.setup.ShippedServer.ProgramResult;
import io.reprise.broker.model.testing.NeedsPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The environment variables of a provisioned server, and {@code reprise-prepare.sh}, which checks them. */
@NeedsPosix
class ProvisionedEnvironmentTest {
    private static final String SETTINGS = "feature_groups/reprise-provisioned.xml";
    private static final String CLUSTER = "layers/standalone/reprise-cluster/layer-spec.xml";

    private final Map<String, String> variables = new HashMap<>(
            Map.of("REPRISE_DB_URL", "jdbc:mariadb:", "REPRISE_DB_PASSWORD", "secret", "JBOSS_TX_NODE_ID", "a"));
    private Path folder = Path.of("");

    @BeforeEach
    void createConfiguration(@TempDir Path temporary) throws IOException {
        folder = temporary;
        Files.writeString(file("users"), "aXb=1234");
        Files.writeString(file("roles"), "# roles\n");
        configure("layers/standalone/reprise/layer-spec.xml");
        configure(SETTINGS);
    }

    @Test
    void addsNoUserWithoutTheVariables() throws Exception {
        assertThat(prepare()).isEqualTo(new ProgramResult(0, ""));
        assertThat(file("users")).hasContent("aXb=1234");
    }

    @Test
    void replacesThePasswordButKeepsRolesAndOtherUsers() throws Exception {
        variables.putAll(Map.of("REPRISE_ADMIN_USER", "a.b", "REPRISE_ADMIN_PASSWORD", "first"));
        prepare().assertSuccess();
        assertThat(file("roles")).hasContent("# roles\na.b=reprise-admin,reprise-client");
        Files.writeString(file("roles"), "a.b=reprise-monitor");
        String password = " -n %s \\n $$ ${x} '\" * ";
        variables.put("REPRISE_ADMIN_PASSWORD", password);

        prepare().assertSuccess();

        assertThat(file("users")).hasContent("aXb=1234\n" + new ApplicationUser("a.b", password, List.of()).userLine());
        assertThat(file("roles")).hasContent("a.b=reprise-monitor");
    }

    @Test
    void readsThePasswordsOfTheBrokerAndOfTheConfigurationFromFiles() throws Exception {
        String password = " -n %s $(x) '\" * ä ";
        String secret =
                Files.writeString(folder.resolve("a secret"), password + "\r\n").toString();
        Files.writeString(folder.resolve("standalone.xml"), "${env.SHOP_DB_PASSWORD}", StandardOpenOption.APPEND);
        variables.remove("REPRISE_DB_PASSWORD");
        List.of("REPRISE_DB", "REPRISE_ADMIN", "SHOP_DB")
                .forEach(name -> variables.put(name + "_PASSWORD_FILE", secret));
        variables.put("UNRELATED_PASSWORD_FILE", "missing");

        ProgramResult result = prepareAndRun("printenv REPRISE_DB_PASSWORD SHOP_DB_PASSWORD");

        assertThat(result).isEqualTo(new ProgramResult(0, (password + "\n").repeat(2)));
        assertThat(file("users")).content().contains(new ApplicationUser("admin", password, List.of()).userLine());
    }

    @ParameterizedTest
    @CsvSource({
        "REPRISE_DB_URL, '', not set: REPRISE_DB_URL",
        "REPRISE_ADMIN_USER, alice, REPRISE_ADMIN_PASSWORD is empty",
        "REPRISE_DB_PASSWORD_FILE, missing, not a readable file",
        "REPRISE_DB_PASSWORD_FILE, pom.xml, different passwords",
        "REPRISE_ADMIN_USER, a=b, may contain only",
        "REPRISE_ADMIN_PASSWORD, 'two\nlines', line break",
        "REPRISE_CLUSTER_MEMBERS, a[7900], without the layer reprise-cluster",
        "REPRISE_CLUSTER_KEYSTORE, missing.p12, not a readable file"
    })
    void refusesToStartAndNamesTheCause(String variable, String value, String cause) throws Exception {
        variables.put(variable, value);

        ProgramResult result = prepare();

        assertThat(result.status()).isOne();
        assertThat(result.output()).contains(cause);
    }

    @Test
    void namesAllThatAClusterNodeLacks() throws Exception {
        configure(CLUSTER);

        assertThat(prepare().output())
                .contains("REPRISE_CLUSTER_MEMBERS REPRISE_CLUSTER_KEYSTORE REPRISE_CLUSTER_KEYSTORE_PASSWORD");
    }

    @ParameterizedTest
    @CsvSource({"JBOSS_TX_NODE_ID, a", "SERVER_OPTS, -Djboss.tx.node.id=a"})
    void everyServerNeedsANodeIdentifier(String variable, String value) throws Exception {
        variables.remove("JBOSS_TX_NODE_ID");
        assertThat(prepare().output()).contains("not set: JBOSS_TX_NODE_ID");

        variables.put(variable, value);
        prepare().assertSuccess();
    }

    @Test
    void warnsOfAMisspeltVariableButOfNoneInTheExample() throws Exception {
        configure(CLUSTER);
        for (String manifest : List.of("compose.yaml", "kubernetes.yaml")) {
            Pattern.compile("REPRISE_\\w+")
                    .matcher(Files.readString(Path.of("examples/provisioned", manifest)))
                    .results()
                    .forEach(name -> variables.put(name.group(), file("users").toString()));
        }
        variables.keySet().removeIf(name -> name.endsWith("_PASSWORD"));
        variables.put("REPRISE_WIRE_AMQP_ENABLE", "true");

        ProgramResult result = prepare();

        result.assertSuccess();
        assertThat(result.output()).hasLineCount(1).contains("REPRISE_WIRE_AMQP_ENABLE has no effect");
    }

    @Test
    void everyListenerIsOffAndHasTheBrokersDefaultPort() throws Exception {
        Map<String, String> settings = FeaturePack.attributes(SETTINGS, Map.of());
        String reference = Files.readString(Path.of("../docs/reference/system-properties.md"));

        assertThat(Pattern.compile("`(reprise\\.wire\\.\\w+)\\.port` \\| (\\d+)")
                        .matcher(reference)
                        .results())
                .isNotEmpty()
                .allSatisfy(row -> assertThat(settings)
                        .containsEntry("/system-property/" + row.group(1) + ".enabled/value", "false")
                        .containsEntry("/system-property/" + row.group(1) + ".port/value", row.group(2)));
    }

    /** The script only looks for expressions, so a layer's source stands in for the generated configuration. */
    private void configure(String source) throws IOException {
        Files.write(
                folder.resolve("standalone.xml"),
                Files.readAllBytes(FeaturePack.SOURCES.resolve(source)),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private Path file(String kind) {
        return folder.resolve("application-" + kind + ".properties");
    }

    private ProgramResult prepare() throws IOException, InterruptedException {
        return prepareAndRun("");
    }

    /** Runs the lines that the feature pack adds to {@code standalone.sh}, and then a command in place of the server. */
    private ProgramResult prepareAndRun(String command) throws IOException, InterruptedException {
        Path source = FeaturePack.SOURCES.resolve("packages/reprise");
        String lines = Pattern.compile("<line>(.*)</line>")
                .matcher(Files.readString(source.resolve("pm/wildfly/tasks.xml")))
                .results()
                .map(line -> line.group(1) + "\n")
                .collect(Collectors.joining());
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", lines + command);
        builder.environment().put("DIRNAME", source.resolve("content/bin").toString());
        builder.environment().put("JBOSS_CONFIG_DIR", folder.toString());
        builder.environment().keySet().removeIf(name -> name.startsWith("REPRISE_"));
        builder.environment().putAll(variables);
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new ProgramResult(process.waitFor(), output);
    }
}
