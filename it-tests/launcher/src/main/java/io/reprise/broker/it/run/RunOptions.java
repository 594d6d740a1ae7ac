package io.reprise.broker.it.run;

import io.reprise.broker.it.database.ExistingMariaDb;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.model.spi.wire.Protocol;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The launcher's {@code -Drun.…} options.
 *
 * @param data {@code run.data}: the folder kept between runs; default {@code ~/.local/share/reprise}
 * @param httpPort {@code run.http.port}: 0 for a free one; default 8080
 * @param managementPort {@code run.management.port}: the server's management port; default 0, a free one
 * @param databasePort {@code run.db.port}: default 0, a free one
 * @param heapMb {@code run.heap}: the server's heap in MB; default 512
 * @param exit {@code run.exit}: whether to exit after the demonstration; default false
 * @param jvmArgs {@code run.jvm.args}: additional options for the server's JVM, separated by spaces; default none
 * @param listenerPorts {@code run.amqp.port} and {@code run.mqtt.port}: the preferred ports; default 5672 and 1883
 * @param nodes {@code run.nodes}: 2 for a cluster with a failover; default 1. A cluster keeps its data in the subfolder
 *     {@code cluster}
 * @param verbose {@code run.verbose}: whether to print every message; default false
 * @param existingDatabase {@code reprise.db.url}: the server to use in place of the embedded one
 */
record RunOptions(
        Path data,
        int httpPort,
        int managementPort,
        int databasePort,
        int heapMb,
        boolean exit,
        String jvmArgs,
        Map<Protocol, Integer> listenerPorts,
        int nodes,
        boolean verbose,
        Optional<ExistingMariaDb> existingDatabase) {

    /** Returns the system properties that open each listener, on a free port if its preferred one is taken. */
    Map<String, String> listenerProperties() {
        Map<String, String> properties = new HashMap<>();
        listenerPorts.forEach((protocol, port) -> {
            properties.put("reprise.wire." + protocol.slug() + ".enabled", "true");
            properties.put("reprise.wire." + protocol.slug() + ".port", FreePort.isFree(port) ? port.toString() : "0");
        });
        return properties;
    }

    String[] serverOptions() {
        return ("-Xmx" + heapMb + "m " + jvmArgs).strip().split("\\s+", -1);
    }

    /** Throws a one-line {@link IllegalArgumentException} with a bad option, its value and the allowed values. */
    static RunOptions of(Properties properties) {
        String home = properties.getProperty("user.home", ".");
        String data = properties.getProperty("run.data", "");
        Path folder = data.isBlank()
                ? Path.of(home, ".local", "share", "reprise")
                : Path.of(data).toAbsolutePath();
        int nodes = number(properties, "run.nodes", 1, 1, 2);
        Optional<ExistingMariaDb> existing = ExistingMariaDb.of(properties);
        if (existing.isPresent() && number(properties, "run.db.port", 0, 0, 65_535) != 0) {
            throw new IllegalArgumentException(
                    "-Drun.db.port is for the embedded MariaDB: put the port in -Dreprise.db.url");
        }
        return new RunOptions(
                nodes == 1 ? folder : folder.resolve("cluster"),
                number(properties, "run.http.port", 8080, 0, 65_535),
                number(properties, "run.management.port", 0, 0, 65_535),
                number(properties, "run.db.port", 0, 0, 65_535),
                number(properties, "run.heap", 512, 128, 65_536),
                flag(properties, "run.exit"),
                properties.getProperty("run.jvm.args", ""),
                Map.of(
                        Protocol.AMQP,
                        number(properties, "run.amqp.port", 5672, 0, 65_535),
                        Protocol.MQTT,
                        number(properties, "run.mqtt.port", 1883, 0, 65_535)),
                nodes,
                flag(properties, "run.verbose"),
                existing);
    }

    private static int number(Properties properties, String name, int defaultValue, int min, int max) {
        String text = properties.getProperty(name, "").strip();
        if (text.isEmpty()) {
            return defaultValue;
        }
        if (text.matches("\\d{1,9}")) {
            int value = Integer.parseInt(text);
            if (value >= min && value <= max) {
                return value;
            }
        }
        throw new IllegalArgumentException(
                "-D" + name + "=" + text + ": it must be a number from " + min + " to " + max);
    }

    private static boolean flag(Properties properties, String name) {
        String text = properties.getProperty(name, "false").strip();
        if (text.isEmpty() || text.equals("true")) {
            return true;
        }
        if (text.equals("false")) {
            return false;
        }
        throw new IllegalArgumentException("-D" + name + "=" + text + ": it must be true or false");
    }
}
