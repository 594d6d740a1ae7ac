package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A WildFly installation on this machine, and the programs in its {@code bin} folder. */
record WildFly(Path home) {
    private static final boolean WINDOWS = System.getProperty("os.name").startsWith("Windows");
    private static final Pattern BASE_FOLDER = Pattern.compile("-Djboss\\.server\\.base\\.dir=(.+?)(?= -|$)");

    /** Takes the folder from an option, which is named in errors, or from {@code JBOSS_HOME}. */
    static WildFly at(Optional<String> folder, String option) {
        String home = folder.orElseThrow(
                () -> ExitCode.USAGE.failure("WildFly's folder is not given. Set JBOSS_HOME or " + option + "."));
        WildFly wildFly = new WildFly(Path.of(home).toAbsolutePath().normalize());
        if (!Files.exists(wildFly.script("jboss-cli"))) {
            throw ExitCode.USAGE.failure(
                    home + " is not a WildFly folder: " + wildFly.script("jboss-cli") + " does not exist.");
        }
        return wildFly;
    }

    Path script(String name) {
        return home.resolve("bin/" + name + (WINDOWS ? ".bat" : ".sh"));
    }

    Path javaOptionsFile() {
        return home.resolve("bin/standalone.conf" + (WINDOWS ? ".bat" : ""));
    }

    /** WildFly writes this file when it has started, and deletes it when it stops normally. */
    Path startupMarker() {
        return home.resolve("standalone/tmp/startup-marker");
    }

    Path configuration(String file) {
        return home.resolve("standalone/configuration").resolve(file);
    }

    ProcessBuilder program(String name, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(script(name).toString()));
        command.addAll(arguments);
        ProcessBuilder program = new ProcessBuilder(command);
        program.environment().put("JBOSS_HOME", home.toString());
        program.environment().put("NOPAUSE", "true");
        return program;
    }

    /** Runs WildFly's CLI with values for the script's expressions, and returns its exit code. */
    static int run(ProcessBuilder cli, Map<String, String> values) throws IOException, InterruptedException {
        // Only the owner can read a temporary file, whereas anyone can read a command line.
        Path file = Files.createTempFile("reprise", ".properties");
        file.toFile().deleteOnExit();
        try {
            Properties properties = new Properties();
            values.forEach((key, value) -> properties.setProperty(key, escaped(value)));
            try (OutputStream out = Files.newOutputStream(file)) {
                properties.store(out, null);
            }
            cli.command().add("--properties=" + file);
            Process process = cli.start();
            process.getOutputStream().close();
            return process.waitFor();
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** The CLI resolves a value as an expression, and then parses it as a quoted argument. Both steps have escapes. */
    private static String escaped(String value) {
        String literal = value.contains("${") ? value : value.replace("$", "$$");
        return literal.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    /** Not every system shows the arguments of a process, and not every server has a journal, so either sign counts. */
    boolean isRunning() throws IOException {
        return isJournalLocked()
                || ProcessHandle.allProcesses()
                        .anyMatch(process -> process.info()
                                .commandLine()
                                .filter(this::startsThis)
                                .isPresent());
    }

    private boolean startsThis(String commandLine) {
        Matcher base = BASE_FOLDER.matcher(commandLine);
        try {
            return commandLine.contains("org.jboss.as.standalone")
                    && base.find()
                    && Files.isSameFile(Path.of(base.group(1).strip()), home.resolve("standalone"));
        } catch (IOException | IllegalArgumentException anotherFolder) {
            return false;
        }
    }

    private boolean isJournalLocked() throws IOException {
        Path journal = home.resolve("standalone/data/activemq/journal");
        if (!Files.isDirectory(journal)) {
            return false;
        }
        try (DirectoryStream<Path> locks = Files.newDirectoryStream(journal, "server*lock*")) {
            for (Path lock : locks) {
                try (FileChannel channel = FileChannel.open(lock)) {
                    if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
