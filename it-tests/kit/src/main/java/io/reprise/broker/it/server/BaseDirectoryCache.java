package io.reprise.broker.it.server;

import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.ProcessSpec;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.wildfly.core.launcher.CliCommandBuilder;

/**
 * Caches server base directories configured by an offline {@code jboss-cli}, one for each distinct script, beside the
 * distribution. Running the CLI takes 4 seconds, while copying its result is almost instant. Values that differ between
 * runs are system properties.
 */
public final class BaseDirectoryCache {

    private static final Duration CLI_TIMEOUT = Duration.ofMinutes(3);

    private final WildFlyHome home;
    private final String script;

    private BaseDirectoryCache(WildFlyHome home, String script) {
        this.home = home;
        this.script = script;
    }

    /** Copies the configured base directory into an empty or missing directory. */
    public static void copyTo(WildFlyHome home, ServerConfiguration configuration, Path baseDirectory)
            throws IOException {
        copyTo(home, configuration.script(List.of()), baseDirectory);
    }

    static void copyTo(WildFlyHome home, String script, Path baseDirectory) throws IOException {
        Path configured = new BaseDirectoryCache(home, script).getOrCreate();
        FileTree.copy(configured, baseDirectory);
    }

    private Path getOrCreate() throws IOException {
        Path beside = Objects.requireNonNull(home.folder().getParent());
        // An installed WildFly may be in a folder such as /opt.
        Path folder = (Files.isWritable(beside) ? beside : Path.of("target").toAbsolutePath())
                .resolve("configured-" + fingerprint().substring(0, 16));
        Files.createDirectories(Objects.requireNonNull(folder.getParent()));
        synchronized (BaseDirectoryCache.class) {
            try (FileChannel lockFile = FileChannel.open(
                            folder.resolveSibling(folder.getFileName() + ".lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
                    FileLock lock = lockFile.lock()) {
                if (lock.isValid() && !Files.exists(folder)) {
                    configure(folder);
                }
            }
        }
        return folder;
    }

    private void configure(Path folder) throws IOException {
        Path unfinished = folder.resolveSibling(folder.getFileName() + ".unfinished");
        FileTree.delete(unfinished);
        FileTree.copy(home.standalone(), unfinished);
        home.copyFullProfileTo(unfinished);
        Path scriptFile = Files.writeString(unfinished.resolve("configure.cli"), script);
        ChildProcess cli = ChildProcess.start(new ProcessSpec(
                "jboss-cli",
                CliCommandBuilder.asModularLauncher(home.folder())
                        .addJavaOption("-Djboss.server.base.dir=" + unfinished)
                        .addJavaOptions(
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+NeverActAsServerClassMachine",
                                "-XX:MetaspaceSize=256m")
                        .setScriptFile(scriptFile)
                        .build(),
                unfinished,
                Map.of("JBOSS_HOME", home.folder().toString()),
                unfinished.resolve("configure.log"),
                line -> false));
        if (!cli.awaitExit(CLI_TIMEOUT) || cli.exitStatus() != 0) {
            cli.kill();
            throw new ServerFailure(
                    "The server can't be configured: " + errorLine(cli.lastLines()) + " (see " + cli.log() + ")");
        }
        FileTree.delete(unfinished.resolve("log"));
        FileTree.delete(unfinished.resolve("configuration").resolve("standalone_xml_history"));
        Files.move(unfinished, folder);
    }

    private static String errorLine(List<String> output) {
        return output.stream()
                .filter(line -> line.contains("failure-description") || line.contains("WFLYCTL"))
                .findFirst()
                .orElse(output.isEmpty() ? "jboss-cli printed no output" : output.get(output.size() - 1))
                .strip();
    }

    private String fingerprint() throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(home.folder().toString().getBytes(StandardCharsets.UTF_8));
            digest.update(Files.readAllBytes(home.fullProfile()));
            return HexFormat.of().formatHex(digest.digest(script.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
