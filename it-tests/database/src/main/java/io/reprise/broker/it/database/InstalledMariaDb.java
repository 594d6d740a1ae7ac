package io.reprise.broker.it.database;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a MariaDB that is installed on this machine. Only its programs are used, and never its data or its options.
 *
 * @param system the value of {@code os.name}
 * @param folders where to look for programs, in this order
 */
record InstalledMariaDb(String system, List<Path> folders) {
    private static final List<String> USUAL_FOLDERS = List.of(
            "/usr/sbin",
            "/usr/bin",
            "/usr/libexec",
            "/usr/local/bin",
            "/usr/local/mysql/bin",
            "/opt/homebrew/bin",
            "/home/linuxbrew/.linuxbrew/bin");

    private static final List<Map.Entry<String, String>> COMMANDS_BY_PACKAGE_MANAGER = List.of(
            Map.entry("apt-get", "sudo apt-get install mariadb-server"),
            Map.entry("dnf", "sudo dnf install mariadb-server"),
            Map.entry("zypper", "sudo zypper install mariadb"),
            Map.entry("pacman", "sudo pacman -S mariadb"),
            Map.entry("apk", "sudo apk add mariadb mariadb-client"));

    /** Finds nothing on Windows, where a child process cannot be stopped by a signal. */
    static InstalledMariaDb onThisMachine() {
        String system = System.getProperty("os.name");
        Stream<String> path = Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator));
        return new InstalledMariaDb(
                system,
                system.startsWith("Windows")
                        ? List.of()
                        : Stream.concat(path, USUAL_FOLDERS.stream())
                                .map(Path::of)
                                .filter(Path::isAbsolute)
                                .toList());
    }

    /** Returns the folder above the server's own, such as {@code /usr}. Homebrew's programs are links into it. */
    Optional<Path> baseFolder() {
        return find("mariadbd")
                .map(InstalledMariaDb::followLinks)
                .map(Path::getParent)
                .map(Path::getParent);
    }

    /** Returns sentences to append to an error, which say how to get a database. */
    String advice() {
        if (system.startsWith("Windows")) {
            return ". Install a server with 'winget install MariaDB.Server'" + ExistingMariaDb.HINT;
        }
        Optional<String> command = system.startsWith("Mac")
                ? Optional.of("brew install mariadb")
                : COMMANDS_BY_PACKAGE_MANAGER.stream()
                        .filter(manager -> find(manager.getKey()).isPresent())
                        .map(Map.Entry::getValue)
                        .findFirst();
        return ". No mariadbd is on the PATH either. Install it"
                + command.map(text -> " with '" + text + "'").orElse("") + ExistingMariaDb.HINT;
    }

    private Optional<Path> find(String program) {
        return folders.stream()
                .map(folder -> folder.resolve(program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private static Path followLinks(Path program) {
        try {
            return program.toRealPath();
        } catch (IOException failure) {
            throw new DatabaseFailure(program + " can't be read: " + failure.getMessage(), failure);
        }
    }
}
