package io.reprise.broker.cli.server;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.model.spi.transfer.ArtemisDrain;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.vpn.Broker;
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
    void announce(ServerState state, Deployment deployment) throws IOException, InterruptedException {
        if (state.hasBroker() || target.isDryRun()) {
            deployment.run();
            return;
        }
        Files.writeString(path(), "");
        try {
            deployment.run();
        } catch (CommandFailure failure) {
            Files.deleteIfExists(path());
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

    /** The broker keeps new messages behind those that wait in Artemis, so their consumers get none until the drain. */
    void reportHolds(BrokerHttp http) {
        String staging = "queueName==" + EndpointKey.STAGING_PREFIX + "*";
        if (!new Semp(http, Broker.DEFAULT_VPN).list("/queues", staging, 1).isEmpty()) {
            target.leave("run 'reprise migrate drain'. Messages wait in Artemis, and new ones are held behind them");
        }
    }

    private Path path() {
        return target.wildFly().configuration(ArtemisDrain.ARRIVAL_FILE);
    }
}
