package io.reprise.broker.it.junit;

import io.reprise.broker.it.server.WildFlyHome;
import io.reprise.broker.it.suite.BrokerEar;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** The settings that this JVM passes to a {@link ServerKeeper}, and that a kept server must match. */
final class KeeperSettings {
    private static final String KEEP = "reprise.test.keepServer";
    private static final String IDLE_SECONDS = "reprise.test.idleSeconds";

    private final Map<String, String> properties = new TreeMap<>();
    private final WildFlyHome home = WildFlyHome.fromBuild();
    private final String idleSeconds = System.getProperty(IDLE_SECONDS, "1800").strip();
    private final String fingerprint;

    KeeperSettings() throws IOException {
        if (!idleSeconds.matches("[1-9]\\d{0,5}")) {
            throw new ExtensionConfigurationException(
                    IDLE_SECONDS + " = '" + idleSeconds + "'; allowed: 1 to 999999 seconds");
        }
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("reprise.") && !name.equals(KEEP))
                .forEach(name -> properties.put(name, System.getProperty(name)));
        properties.put(WildFlyHome.PROPERTY, home.folder().toString());
        fingerprint = UUID.nameUUIDFromBytes(inputs().toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    static boolean isKeepingRequested() {
        String value = System.getProperty(KEEP, "false");
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "", "true" -> true;
            case "false" -> false;
            default -> throw new ExtensionConfigurationException(KEEP + " = '" + value + "'; allowed: true or false");
        };
    }

    String fingerprint() {
        return fingerprint;
    }

    /** The search path includes the project's folder. A setting may name a file, such as the definitions for start-up. */
    private List<Object> inputs() throws IOException {
        List<Object> inputs = new ArrayList<>(List.of(
                properties,
                System.getProperty("java.home"),
                TestFiles.ofThisJvm().searchPath(),
                KeeperSettings.class.getProtectionDomain().getCodeSource().getLocation(),
                checksum(home.fullProfile()),
                checksum(BrokerEar.file())));
        for (String value : properties.values()) {
            if (new File(value).isFile()) {
                inputs.add(checksum(Path.of(value)));
            }
        }
        return inputs;
    }

    static String checksum(Path file) throws IOException {
        CRC32 sum = new CRC32();
        long sizeBytes = Files.copy(file, new CheckedOutputStream(OutputStream.nullOutputStream(), sum));
        return sizeBytes + "-" + sum.getValue();
    }

    /** Returns the keeper's command. Its options go into a file, because the class path is long and a setting may be a password. */
    List<String> command(Path optionsFile) throws IOException {
        List<String> options = new ArrayList<>(
                List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", TestFiles.classPath()));
        properties.forEach((name, value) -> options.add("-D" + name + "=" + value));
        Files.write(
                optionsFile,
                options.stream().map(KeeperSettings::quote).toList(),
                Charset.forName(System.getProperty("native.encoding")));
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        return List.of(java.toString(), "@" + optionsFile, ServerKeeper.class.getName(), fingerprint, idleSeconds);
    }

    private static String quote(String option) {
        return '"' + option.replaceAll("[\\\\\"]", "\\\\$0").replaceAll("\\R", "\\\\n") + '"';
    }
}
