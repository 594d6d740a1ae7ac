package io.reprise.broker.engine.lifecycle;

import io.reprise.broker.engine.server.ServerInternals;
import io.reprise.broker.model.settings.SystemProperties;
import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.spi.management.Checklist.Report;
import javax.naming.NamingException;

/** The items of the production checklist that concern the server's process. Stateless. */
final class ServerAdvice implements Checklist.Check {
    /** Some collectors report a tenth less than {@code -Xmx}. */
    private static final long MIN_HEAP_MEBIBYTES = 850;

    @Override
    public void run(String vpnName, Report report) throws NamingException, ReflectiveOperationException {
        for (String name : SystemProperties.unknownIn(System.getProperties())) {
            report.add(
                    AdviceCode.UNKNOWN_PROPERTY, name, "The broker ignores it." + SystemProperties.suggestionFor(name));
        }
        long heapMebibytes = Runtime.getRuntime().maxMemory() >> 20;
        if (heapMebibytes < MIN_HEAP_MEBIBYTES) {
            report.add(AdviceCode.SMALL_HEAP, "WildFly", "Its heap has " + heapMebibytes + " MiB.");
        }
        if (ServerInternals.transactionNodeId().equals(ServerInternals.DEFAULT_TRANSACTION_NODE_ID)) {
            report.add(
                    AdviceCode.DEFAULT_NODE_IDENTIFIER,
                    "WildFly",
                    "Another server with the default identifier could roll back its transactions.");
        }
    }
}
