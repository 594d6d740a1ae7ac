package io.reprise.broker.it.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The content of a server's configuration file: a reduced {@code standalone-full.xml} with the broker's datasource and
 * defaults.
 *
 * @param prepared whether it has the broker's datasource and defaults, so that the EAR can be deployed
 * @param artemis whether the server keeps its journal-based Artemis broker, for comparison in benchmarks
 * @param microProfileHealth whether the server has MicroProfile Health, which the management port then serves without
 *     authentication
 * @param datasources additional datasources for applications
 * @param replace whether the default connection factory, {@code java:/JmsXA} and {@code java:/ConnectionFactory} are
 *     Reprise's
 * @param slim whether the subsystems that the broker does not use are removed, for a faster boot
 */
public record ServerConfiguration(
        boolean prepared,
        boolean artemis,
        boolean microProfileHealth,
        List<ApplicationDatasource> datasources,
        boolean replace,
        boolean slim) {

    static final String FILE = "standalone-full.xml";

    public ServerConfiguration {
        if (replace && !(prepared && artemis)) {
            throw new IllegalArgumentException(
                    "Replace mode needs a prepared server with Artemis, which defines the destinations");
        }
        datasources = List.copyOf(datasources);
    }

    /** A slim configuration. */
    public ServerConfiguration(
            boolean prepared,
            boolean artemis,
            boolean microProfileHealth,
            List<ApplicationDatasource> datasources,
            boolean replace) {
        this(prepared, artemis, microProfileHealth, datasources, replace, true);
    }

    /** A configuration that leaves the standard connection factories alone. */
    public ServerConfiguration(
            boolean prepared, boolean artemis, boolean microProfileHealth, List<ApplicationDatasource> datasources) {
        this(prepared, artemis, microProfileHealth, datasources, false);
    }

    /** Reprise with {@code reprise.mode=replace}, for unmodified applications. Deploy the broker before them. URLs may have unescaped characters. */
    public static ServerConfiguration replacingArtemis() {
        return new ServerConfiguration(true, true, false, List.of(), true);
    }

    /** Returns a configuration with Reprise and without Artemis. */
    public static ServerConfiguration reprise() {
        return new ServerConfiguration(true, false, false, List.of());
    }

    /** Returns a configuration without any Reprise settings, which is the starting point for a suite's setup task. */
    public static ServerConfiguration unprepared() {
        return new ServerConfiguration(false, false, false, List.of());
    }

    /**
     * Returns a copy that keeps the server's Artemis, with its adapter {@code activemq-ra.rar} and its factory {@code
     * java:/JmsXA}.
     */
    public ServerConfiguration withArtemis() {
        return new ServerConfiguration(prepared, true, microProfileHealth, datasources, replace, slim);
    }

    /** Returns a copy with MicroProfile Health, as described in {@code docs/monitoring.md}. */
    public ServerConfiguration withMicroProfileHealth() {
        return new ServerConfiguration(prepared, artemis, true, datasources, replace, slim);
    }

    /** Returns a copy that keeps what any application may use: the default datasource and all subsystems but IIOP. */
    public ServerConfiguration withAllSubsystems() {
        return new ServerConfiguration(prepared, artemis, microProfileHealth, datasources, replace, false);
    }

    public ServerConfiguration with(ApplicationDatasource datasource) {
        List<ApplicationDatasource> all = new ArrayList<>(datasources);
        all.add(datasource);
        return new ServerConfiguration(prepared, artemis, microProfileHealth, all, replace, slim);
    }

    /** Returns the CLI script for an embedded server. Equal configurations give identical scripts. */
    String script(List<String> additions) {
        List<String> parts = new ArrayList<>();
        parts.add("embed-server --server-config=" + FILE + " --std-out=discard");
        if (!artemis) {
            parts.add("/subsystem=messaging-activemq/server=default:remove");
            parts.add("/subsystem=ee/service=default-bindings:undefine-attribute(name=jms-connection-factory)");
        }
        if (prepared) {
            parts.add(resource("driver.cli"));
            parts.addAll(SetupScript.read().commands());
            parts.add(resource("console.cli"));
        }
        if (replace) {
            parts.addAll(SetupScript.read().replaceCommands());
            parts.add(resource("reprise-lenient-urls.cli"));
        }
        parts.add(resource(slim ? "slim.cli" : "full.cli"));
        if (microProfileHealth) {
            parts.add(resource("health.cli"));
        }
        parts.add(datasources.stream().map(ApplicationDatasource::script).collect(Collectors.joining("\n")));
        parts.addAll(additions);
        parts.add("stop-embedded-server");
        return String.join("\n", parts) + "\n";
    }

    static String resource(String name) {
        try (@Nullable InputStream script = ServerConfiguration.class.getResourceAsStream(name)) {
            if (script == null) {
                throw new IllegalStateException(name + " isn't on the class path");
            }
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
