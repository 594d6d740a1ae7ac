package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.KeeperFolder.Lock;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.channels.FileLock;
import java.time.Duration;
import java.util.Properties;

/** The process that owns a {@link KeptServer} and its database. It ends when they are idle, or when their description is deleted. */
final class ServerKeeper {
    static final String READY = "The test server is ready";
    static final String FAILED = "The test server did not start: ";

    private static final Duration INTERVAL = Duration.ofMillis(250);

    private ServerKeeper() {}

    /** The arguments are the fingerprint of the settings, and the idle time in seconds. Shutdown hooks stop the server. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        KeeperFolder folder = new KeeperFolder();
        folder.lock(Lock.RUNNING);
        int status = 1;
        try {
            KeeperChildren children = new KeeperChildren(KeeperFolder.PATH.resolve("processes"));
            children.kill();
            Properties description = KeptServer.describe(ServerEnvironment.bootUntilExit(), arguments[0]);
            children.write(ProcessHandle.current().children());
            folder.write(description);
            System.out.println(READY);
            awaitEnd(folder, description, Duration.ofSeconds(Long.parseLong(arguments[1])));
            status = 0;
        } catch (RuntimeException | IOException | LinkageError e) {
            System.out.println(FAILED + e);
        } finally {
            System.exit(status);
            Reference.reachabilityFence(folder);
        }
    }

    private static void awaitEnd(KeeperFolder folder, Properties description, Duration idleTime)
            throws IOException, InterruptedException {
        Duration idle = Duration.ZERO;
        while (folder.read().equals(description)) {
            Thread.sleep(INTERVAL.toMillis());
            try (FileLock unused = folder.tryLock(Lock.IN_USE)) {
                idle = unused == null ? Duration.ZERO : idle.plus(INTERVAL);
                if (idle.compareTo(idleTime) >= 0) {
                    folder.deleteDescription();
                }
            }
        }
    }
}
