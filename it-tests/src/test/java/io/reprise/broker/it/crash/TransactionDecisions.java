package io.reprise.broker.it.crash;

import io.reprise.broker.it.server.ServerFailure;
import io.reprise.broker.it.server.ServerManagement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;

/**
 * The commit decisions that the transaction manager has logged and not yet completed. Each is a file in its object
 * store.
 *
 * <p>An empty file is not a decision. Narayana creates the file and then writes it, so a crash in between leaves it
 * empty. The next process ignores the file (JBTM-821), silently rolls back the branches, and never removes it.
 *
 * @param store the server's {@code tx-object-store} folder
 */
public record TransactionDecisions(Path store) {

    private static final String TYPE = "AtomicAction";

    /** Returns the files of the decisions that are not yet completed. */
    public List<Path> pending() throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(store, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (isDecision(file)) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                // The server may complete a decision and delete its file after the folder was listed.
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        return found;
    }

    /** Describes the running server's logged transactions and their participants, to diagnose a test that timed out. */
    public static String describe(ServerManagement management) {
        ModelNode address = Operations.createAddress("subsystem", "transactions", "log-store", "log-store");
        ModelNode read = Operations.createReadResourceOperation(address, true);
        read.get("include-runtime").set(true);
        try {
            management.call(Operations.createOperation("probe", address));
            return management.call(read).toString();
        } catch (ServerFailure | UncheckedIOException failure) {
            return "not to be had: " + failure.getMessage();
        }
    }

    private static boolean isDecision(Path file) {
        // A file that was deleted meanwhile also has length 0.
        return file.toString().contains(TYPE)
                && Files.isRegularFile(file)
                && file.toFile().length() > 0;
    }
}
