package io.reprise.broker.it.portable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.portable.app.Commands;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.WildFlyHome;
import io.reprise.broker.it.setup.ShippedServer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;

/** Runs {@link RemoteProgram} in a process whose only library is a WildFly release's {@code jboss-client.jar}. */
public enum RemoteClient {
    CURRENT(WildFlyHome.fromBuild().folder().resolve("bin/client/jboss-client.jar")),

    /** WildFly 27, with Artemis 2.26. */
    OLD(Path.of("target", "old-client", "jboss-client.jar")),

    /** WildFly 26, with Artemis 2.19 and {@code javax.jms}. */
    JAVAX(Path.of("target", "old-client", "jboss-client-javax.jar"));

    static final ApplicationUser GUEST = ApplicationUser.withGeneratedPassword("visitor", "guest");

    /** What the program prints with Artemis. */
    private static final List<String> EXPECTED = List.of(
            "bodies: [text, null, [1, 2], {a=3}, 4, c, 5, null]",
            "headers: [true, true, true, true, true, order-17, order, 7, 1, g, 2, 1]",
            "selector and browser: [[a, b], [b], b1, a1]",
            "client acknowledge: [a1, a2, b1, null]",
            "transacted: [null, a1, a2, b1, b2, null]",
            "listener: [a1, a2, b1]",
            "priority and delay: [high1, low1, true]",
            "large: [true, true]",
            "temporary: [queue, topic, JMSException, InvalidDestinationException]",
            "topics: [wanted]",
            "durable: [kept1, IllegalStateException, InvalidClientIDException, InvalidDestinationException]",
            "shared: [[a, b], [a, b], JMSException]",
            "xa: [a1, a2, 1, b1, null]",
            "refusals: [JMSSecurityException, JMSSecurityException, JMSSecurityException, InvalidSelectorException, JMSException]");

    @SuppressWarnings("ImmutableEnumChecker")
    private final Path jar;

    RemoteClient(Path jar) {
        this.jar = jar;
    }

    static void addUser(ServerManagement management, ApplicationUser user) {
        try {
            Path folder = ShippedServer.HOME.resolve("standalone/configuration");
            Files.writeString(
                    folder.resolve("application-roles.properties"),
                    "\n" + user.rolesLine() + "\n",
                    StandardOpenOption.APPEND);
            Files.writeString(
                    folder.resolve("application-users.properties"),
                    "\n" + user.userLine() + "\n",
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        management.call(Operations.createOperation(
                "load", Operations.createAddress("subsystem", "elytron", "properties-realm", "ApplicationRealm")));
    }

    /** Adds the user and the destinations to the {@link ShippedServer}. The stock role may not subscribe durably, so one topic allows that. */
    static void configure(ServerManagement management) {
        addUser(management, GUEST);
        Map.of("jms-queue", RemoteProgram.QUEUE, "jms-topic", RemoteProgram.TOPIC)
                .forEach((type, name) -> {
                    ModelNode add = add(type, name);
                    add.get("entries").add("java:jboss/exported/jms/" + name);
                    management.call(add);
                });
        String match = "jms.topic." + RemoteProgram.TOPIC;
        management.call(add("security-setting", match));
        ModelNode role = add("security-setting", match, "role", "guest");
        Stream.of(
                        "send",
                        "consume",
                        "create-durable-queue",
                        "delete-durable-queue",
                        "create-non-durable-queue",
                        "delete-non-durable-queue")
                .forEach(right -> role.get(right).set(true));
        management.call(role);
        management.call(add("security-setting", "jms.topic.closed"));
        management.call(add("security-setting", "jms.topic.closed", "role", "other"));
    }

    static ModelNode add(String... path) {
        return Operations.createAddOperation(Operations.createAddress(
                Stream.concat(Stream.of("subsystem", "messaging-activemq", "server", "default"), Stream.of(path))
                        .toList()));
    }

    void assertProgramWorks() throws IOException, InterruptedException {
        assertThat(run("remote+" + ShippedServer.HTTP_URI, GUEST.name(), GUEST.password(), "all"))
                .isEqualTo(EXPECTED);
    }

    /**
     * Adds a factory for the HTTPS port to the unpacked server. The stock listener has a self-signed certificate. The endpoint is that
     * of a server on which Artemis keeps its acceptors.
     */
    static void addHttpsFactory() throws IOException {
        ShippedServer.editConfiguration("<in-vm-connector ", """
                <http-connector name="secure" socket-binding="https" endpoint="reprise">
                <param name="ssl-enabled" value="true"/><param name="trustAll" value="true"/><param name="verifyHost" value="false"/>
                </http-connector>
                <in-vm-connector\s""");
        ShippedServer.editConfiguration("<connection-factory name=\"InVm", """
                <connection-factory name="Secure" entries="java:jboss/exported/jms/Secure" connectors="secure"/>
                <connection-factory name="InVm""");
    }

    /** Needs {@link #addHttpsFactory}. */
    static void assertHttpsWorks() throws IOException, InterruptedException {
        assertThat(CURRENT.run(
                        "remote+" + ShippedServer.HTTP_URI,
                        GUEST.name(),
                        GUEST.password(),
                        RemoteProgram.TOPIC_ONLY,
                        "jms/Secure"))
                .containsExactly("topics: [wanted]");
        String url = "tcp://127.0.0.1:" + (8443 + ShippedServer.PORT_OFFSET)
                + "?httpUpgradeEnabled=true&httpUpgradeEndpoint=reprise&useEpoll=false&sslEnabled=true&trustAll=true&verifyHost=false";
        String text = "x".repeat(3_000_000);
        try (var factory = new ActiveMQConnectionFactory(url);
                JMSContext context = factory.createContext(GUEST.name(), GUEST.password())) {
            Queue queue = context.createTemporaryQueue();
            context.createProducer().send(queue, text);
            assertThat(context.createConsumer(queue)
                            .receiveBody(String.class, 60_000)
                            .equals(text))
                    .isTrue();
        }
    }

    /** Returns the program's results, or fails with its whole output. */
    public List<String> run(String url, String user, String password, String part)
            throws IOException, InterruptedException {
        return run(url, user, password, part, "jms/RemoteConnectionFactory");
    }

    /** Returns a folder with the program's classes for the older API. */
    private Path compileForJavax() throws IOException {
        Path folder = Files.createTempDirectory(jar.getParent(), "classes");
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-encoding", "UTF-8", "-cp", jar.toString(), "-d", folder.toString()));
        for (Class<?> type : List.of(RemoteProgram.class, Commands.class)) {
            Path original = Path.of("src/test/java", type.getName().replace('.', '/') + ".java");
            Path source = Files.writeString(
                    folder.resolve(original.getFileName()),
                    Files.readString(original).replace("jakarta.jms", "javax.jms"));
            arguments.add(source.toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
        return folder;
    }

    private List<String> run(String url, String user, String password, String part, String factory)
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        jar + File.pathSeparator + (this == JAVAX ? compileForJavax() : "target/test-classes"),
                        RemoteProgram.class.getName(),
                        url,
                        user,
                        password,
                        part,
                        factory)
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
            return output.lines()
                    .filter(line -> line.startsWith(RemoteProgram.RESULT))
                    .map(line -> line.substring(RemoteProgram.RESULT.length()))
                    .toList();
        } finally {
            process.destroyForcibly();
        }
    }
}
