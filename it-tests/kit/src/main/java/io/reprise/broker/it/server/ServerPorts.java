package io.reprise.broker.it.server;

import io.reprise.broker.it.process.FreePort;

/** The two loopback ports of a server. */
record ServerPorts(int http, int management) {

    /** Returns the configured ports, with a free port in place of each 0. */
    static ServerPorts of(ServerSettings settings) {
        int http = settings.httpPort() == 0 ? FreePort.any() : settings.httpPort();
        int management = settings.managementPort();
        while (management == 0 || management == http) {
            management = FreePort.any();
        }
        return new ServerPorts(http, management);
    }

    /** Checks the ports that are not 0. */
    void checkFree() {
        if (http != 0 && !FreePort.isFree(http)) {
            throw busy(http, "HTTP");
        }
        if (management != 0 && !FreePort.isFree(management)) {
            throw busy(management, "the server's management interface");
        }
    }

    private static ServerFailure busy(int port, String purpose) {
        return new ServerFailure("Port " + port + " for " + purpose
                + " is in use by another program: stop that one, or choose another port");
    }
}
