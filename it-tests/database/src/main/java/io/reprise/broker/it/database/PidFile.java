package io.reprise.broker.it.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The file to which a running MariaDB writes its process id. */
final class PidFile {

    private PidFile() {}

    static Path path(Path folder) {
        return folder.resolve("mariadb.pid");
    }

    /** Returns the id of the MariaDB process in a folder, ignoring an id that another program has reused. */
    static Optional<Long> runningPid(Path folder) {
        try {
            long pid = Long.parseLong(Files.readString(path(folder)).strip());
            return ProcessHandle.of(pid).filter(PidFile::isMariaDb).map(ProcessHandle::pid);
        } catch (IOException | NumberFormatException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isMariaDb(ProcessHandle process) {
        return process.isAlive()
                && process.info()
                        .command()
                        .filter(command -> command.contains("mariadbd"))
                        .isPresent();
    }
}
