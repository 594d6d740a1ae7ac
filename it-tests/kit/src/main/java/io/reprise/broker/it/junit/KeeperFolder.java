package io.reprise.broker.it.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The folder through which test runs and the {@link ServerKeeper} of one project communicate. It holds passwords, so only its owner can
 * read it. The operating system releases a process's locks when the process ends, even by a kill.
 */
final class KeeperFolder {
    static final Path PATH = ServerFolders.OF_PROJECT.parent().resolve("reprise-kept-server");

    private static final Path DESCRIPTION = PATH.resolve("server.properties");

    enum Lock {
        /** Held by the one test JVM that may use or replace the server. */
        CLAIMED,
        /** Held by that JVM too. The keeper takes it briefly to see whether the server is idle, and to withdraw it. */
        IN_USE,
        /** Held by the keeper until its server has stopped. */
        RUNNING
    }

    private final FileChannel locks;

    /** Keep the object reachable while its locks are needed. */
    KeeperFolder() throws IOException {
        Files.createDirectories(PATH);
        if (PATH.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(PATH, PosixFilePermissions.fromString("rwx------"));
        }
        locks = FileChannel.open(PATH.resolve("locks"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    FileLock lock(Lock lock) throws IOException {
        return locks.lock(position(lock), 1, false);
    }

    @Nullable
    FileLock tryLock(Lock lock) throws IOException {
        return locks.tryLock(position(lock), 1, false);
    }

    private static int position(Lock lock) {
        return switch (lock) {
            case CLAIMED -> 0;
            case IN_USE -> 1;
            case RUNNING -> 2;
        };
    }

    /** Returns the description of the kept server, which is empty if there is none. */
    Properties read() throws IOException {
        Properties description = new Properties();
        try (InputStream in = Files.newInputStream(DESCRIPTION)) {
            description.load(in);
            return description;
        } catch (NoSuchFileException none) {
            return description;
        }
    }

    void write(Properties description) throws IOException {
        Path unfinished = PATH.resolve("server.unfinished");
        try (OutputStream out = Files.newOutputStream(unfinished)) {
            description.store(out, "Delete this file to stop the server");
        }
        Files.move(unfinished, DESCRIPTION, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Makes the keeper stop. */
    void deleteDescription() throws IOException {
        Files.deleteIfExists(DESCRIPTION);
    }
}
