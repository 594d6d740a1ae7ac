package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.model.spi.transfer.ArtemisDrain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells a newly installed broker to take over from Artemis before applications connect; see {@link ArtemisDrain#ARRIVAL_FILE}. */
record ArrivalFile(ServerTarget target) {
    private static final int POLLS = 600;
    private static final long POLL_MILLIS = 100;

    /** A step that deploys the broker. */
    interface Deployment {
        void run() throws IOException, InterruptedException;
    }

    /** Writes the file for a first deployment, and removes it if that fails. */
    void announce(ServerState state, boolean hold, Deployment deployment) throws IOException, InterruptedException {
        if (state.hasBroker()) {
            if (hold) {
                target.report(
                        "Warning",
                        "the broker is installed already, so no hold begins. Use 'reprise migrate drain --hold'");
            }
            deployment.run();
            return;
        }
        if (hold) {
            target.begin("Messages", "hold new ones until 'reprise migrate drain' has moved Artemis's");
        }
        if (!target.isDryRun()) {
            Files.writeString(path(), hold ? ArtemisDrain.HOLD : "");
        }
        try {
            deployment.run();
        } catch (CommandFailure failure) {
            if (!target.isDryRun()) {
                Files.deleteIfExists(path());
            }
            throw failure;
        }
    }

    void awaitTaken() throws InterruptedException {
        for (int polls = 0; Files.exists(path()); polls++) {
            if (polls == POLLS) {
                target.report("Warning", "the broker has not taken over Artemis's subscriptions. See the server's log");
                return;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private Path path() {
        return target.wildFly().configuration(ArtemisDrain.ARRIVAL_FILE);
    }
}
