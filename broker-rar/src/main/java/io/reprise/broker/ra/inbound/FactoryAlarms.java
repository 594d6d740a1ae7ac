package io.reprise.broker.ra.inbound;

import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.artemis.ArtemisSnapshot;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * In replace mode, raises one alarm for each application or server factory that still sends to Artemis. Which destinations it
 * sends to is unknown, so the alarm names no bean. Thread-safe.
 */
final class FactoryAlarms {
    private Set<String> raised = Set.of();

    synchronized void update(ArtemisSnapshot artemis, Alarms alarms, Instant now) {
        Map<String, String> current = artemis.replaced() ? details(artemis) : Map.of();
        raised.stream()
                .filter(subject -> !current.containsKey(subject))
                .forEach(subject -> alarms.clear(AlarmCode.DESTINATION_SPLIT, Broker.DEFAULT_VPN, subject, now));
        current.forEach((subject, detail) ->
                alarms.raise(AlarmCode.DESTINATION_SPLIT, Broker.DEFAULT_VPN, subject, detail, now));
        raised = current.keySet();
    }

    synchronized boolean isEmpty() {
        return raised.isEmpty();
    }

    private static Map<String, String> details(ArtemisSnapshot artemis) {
        Map<String, String> details = new HashMap<>();
        for (String application : artemis.deploymentsWithFactories()) {
            details.put(
                    application,
                    application + " sends to Artemis through a @JMSConnectionFactoryDefinition. Use the default factory"
                            + " instead, or set the definition's resourceAdapter to broker-ear.ear#broker-rar.rar. If"
                            + " the application cannot be changed, run reprise-bridge.cli for each queue that it sends"
                            + " to.");
        }
        for (String factory : artemis.serverFactories()) {
            details.put(
                    factory,
                    "The connection factory " + factory + " sends to Artemis. Remove this name from the messaging"
                            + " subsystem, and bind it in the naming subsystem as a lookup of java:/JmsXA or"
                            + " java:/ConnectionFactory.");
        }
        return details;
    }
}
