package io.reprise.broker.it.setup;

import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.setup.ShippedServer.ProgramResult;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The unpacked {@code reprise-server.zip}, filled in for a new schema, and the commands of docs/installation.md. */
public final class Installation {
    public static final String USER = "alice";
    public static final String PASSWORD = "a-Password-of-hers-1";
    static final String AUTHORIZATION =
            "Basic " + Base64.getEncoder().encodeToString((USER + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));

    private final Path scripts = ShippedServer.HOME.resolve("reprise-server");
    private final Properties properties = new Properties();
    private final TestSchema schema = TestSchema.create();
    private final ShippedServer server;

    public Installation(ShippedServer server) throws IOException {
        this.server = server;
        FileTree.copy(BrokerEar.file().resolveSibling("server"), scripts);
        try (var shipped = Files.newInputStream(scripts.resolve("reprise.properties"))) {
            properties.load(shipped);
        }
        properties.setProperty("reprise.db.url", schema.jdbcUrl() + "?" + ServerSettings.JDBC_OPTIONS);
        properties.setProperty("reprise.db.user", schema.user());
        properties.setProperty("reprise.db.password", schema.password());
        properties.setProperty(
                "reprise.db.driver",
                org.mariadb.jdbc.Driver.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .getPath());
    }

    /** A client for the user of {@link #addUser}. */
    public static RepriseClient client() {
        return new RepriseClient(ShippedServer.HTTP_URI, USER, PASSWORD);
    }

    /** Waits for the broker and its one non-durable subscriber, which binds in the background. */
    public static void awaitSubscriber() {
        RepriseClient broker = client();
        broker.awaitReady(Duration.ofMinutes(1));
        await().atMost(Duration.ofMinutes(1)).until(() -> broker.temporaryTopicEndpoints() == 1);
    }

    /** Sends a GET request to a path below {@code /reprise/}. */
    public static HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return get(path, AUTHORIZATION);
    }

    static HttpResponse<String> get(String path, String authorization) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(ShippedServer.HTTP_URI.resolve("/reprise/" + path))
                .header("Authorization", authorization)
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }

    /** The content of {@code reprise.properties}; changes apply to the next script. */
    Properties properties() {
        return properties;
    }

    TestSchema schema() {
        return schema;
    }

    String databasePassword() {
        return schema.password();
    }

    public void addUser() {
        server.addUser(USER, PASSWORD, "reprise-admin,reprise-client");
    }

    /** Runs a script on the stopped server. */
    public ProgramResult offline(String script) throws IOException {
        return run("offline/" + script, Stream.empty());
    }

    /** Runs a script on the running server. */
    public ProgramResult online(String script, String... options) throws IOException {
        Stream<String> connect =
                Stream.of("--connect", "--timeout=60000", "--controller=127.0.0.1:" + ShippedServer.MANAGEMENT_PORT);
        return run(script, Stream.concat(connect, Stream.of(options)));
    }

    /** The properties as a person types them: one line each, without escapes. */
    String typedProperties() {
        return properties.stringPropertyNames().stream()
                .sorted(Comparator.reverseOrder())
                .map(key -> key + "=" + properties.getProperty(key) + "\n")
                .collect(Collectors.joining());
    }

    /** Runs {@code reprise configure} with this text as {@code reprise.properties}. */
    ProgramResult configure(String text, String... arguments) throws IOException {
        Files.writeString(scripts.resolve("reprise.properties"), text);
        Path launcher = scripts.resolve("reprise");
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
        return server.run(
                scripts,
                launcher.toString(),
                Stream.concat(Stream.of("configure"), Stream.of(arguments)).toArray(String[]::new));
    }

    /** Runs the set-up script on the stopped server, and gives this text directly to WildFly's CLI. */
    ProgramResult setUpWith(String text) throws IOException {
        Files.writeString(scripts.resolve("reprise.properties"), text);
        return runCli("offline/reprise-setup.cli", Stream.empty());
    }

    private ProgramResult run(String script, Stream<String> options) throws IOException {
        try (var file = Files.newOutputStream(scripts.resolve("reprise.properties"))) {
            properties.store(file, null);
        }
        return runCli(script, options);
    }

    private ProgramResult runCli(String script, Stream<String> options) {
        Stream<String> common =
                Stream.of("--file=" + script, "--properties=reprise.properties", "--resolve-parameter-values");
        return server.run(
                scripts, "jboss-cli.sh", Stream.concat(options, common).toArray(String[]::new));
    }
}
