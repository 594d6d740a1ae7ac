package io.reprise.broker.cli.server;

import java.util.List;

/** A system property of {@code --production}. The Galleon layer {@code reprise-production} has the same. */
record ProductionProperty(String name, String value) {
    static final ProductionProperty OUTAGE_EXCEPTIONS = new ProductionProperty(
            "reprise.outageExceptions",
            "java.net.SocketException,java.net.SocketTimeoutException,java.net.http.HttpTimeoutException");

    static final List<ProductionProperty> OF_BROKER = List.of(
            new ProductionProperty("reprise.maxSequentialDeliveryFailures", "5"),
            new ProductionProperty("reprise.failurePauseInterval", "PT1S"),
            OUTAGE_EXCEPTIONS);

    /** A plain value in the configuration would override the operator's {@code -D}, which the installer cannot see. */
    String expression() {
        return "${" + name + ":" + value + "}";
    }

    /** Whether the configuration has the property as the installer writes it. */
    boolean isIn(ServerState state) {
        return state.property(name).filter(expression()::equals).isPresent();
    }

    String addCommand() {
        return "/system-property=" + name + ":add(value=\"$" + expression() + "\")\n";
    }

    String removeCommand() {
        return "/system-property=" + name + ":remove\n";
    }
}
