package io.reprise.broker.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a server may get a new transaction node identifier. Recovery rolls back only the branches that carry the server's own
 * identifier. A branch that was prepared under the old one would keep its rows and messages locked, and it has no record in the log.
 */
record NodeIdentifier(ServerState state, boolean running) {
    private static final String PROPERTY = "jboss.tx.node.id";
    private static final String STOCK_STORE = "not(//use-journal-store | //subsystem[core-environment]/jdbc-store"
            + " | //object-store[@path!='tx-object-store' or @relative-to!='jboss.server.data.dir'])";

    /**
     * Reports what becomes of the identifier, and returns the command that changes it, if any. That must follow any reload, because only a
     * restart applies the identifier to all of the transaction manager.
     */
    String plan(ServerTarget target, boolean upgrade) throws IOException {
        if (upgrade || isChosen()) {
            target.report("Server", "keeps the transaction node identifier");
            return "";
        }
        Optional<String> obstacle = obstacle();
        if (obstacle.isPresent()) {
            target.leave(
                    "unless you start the server with jboss.tx.node.id, it keeps the default node identifier, because "
                            + obstacle.get());
            return "";
        }
        return target.begin("Server", "generate a transaction node identifier") ? command() : "";
    }

    /** A cluster node does not start without an identifier of its own. */
    boolean isChosen() {
        return state.isClusterNode()
                || state.property(PROPERTY).isPresent()
                || !state.text("//core-environment/@node-identifier").matches("1?|\\$\\{" + PROPERTY + ":1}");
    }

    /** Returns why the identifier must stay for now, and what to do about it. */
    Optional<String> obstacle() throws IOException {
        if (!state.has(STOCK_STORE)) {
            return Optional.of("its transaction log is not in the usual place. Set " + PROPERTY
                    + " when no transaction is in doubt");
        }
        String recover = ". Let it finish its recovery, stop it normally, and run this command again";
        if (hasFiles("tx-object-store/ShadowNoFileLockStore/defaultStore/StateManager")
                || hasFiles("ejb-xa-recovery")) {
            return Optional.of("its transaction log has records" + recover);
        }
        if (running) {
            return state.hasApplications() || state.has("//jms-bridge")
                    ? Optional.of("it may be running transactions. Stop it, and run this command again")
                    : Optional.empty();
        }
        return Files.exists(state.wildFly().startupMarker())
                ? Optional.of("it did not stop normally" + recover)
                : Optional.empty();
    }

    private boolean hasFiles(String name) throws IOException {
        Path folder = state.wildFly().home().resolve("standalone/data").resolve(name);
        if (Files.notExists(folder)) {
            return false;
        }
        try (Stream<Path> all = Files.walk(folder)) {
            return all.anyMatch(Files::isRegularFile);
        }
    }

    /** Returns the command that sets a random identifier. One on the server's command line still comes first. */
    static String command() {
        return "/subsystem=transactions:write-attribute(name=node-identifier, value=\"$${" + PROPERTY + ":"
                + HexFormat.of().toHexDigits(new SecureRandom().nextLong()) + "}\")\n";
    }
}
