package io.reprise.broker.it.run;

import io.reprise.broker.it.suite.RepriseClient;
import java.io.PrintStream;
import java.util.Map;

/** Switches the message history on, so that the console can show what happened to each of the demonstration's messages. */
record MessageHistoryStep(RepriseClient client, PrintStream out) {

    private static final int QUOTA_MB = 100;

    void enable() {
        client.changeVpn(Map.of("maxMsgHistoryUsage", QUOTA_MB));
        out.println("Message history: on, with a quota of " + QUOTA_MB + " MB");
    }
}
