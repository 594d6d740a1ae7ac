package io.reprise.broker.ra.inbound.settings;

import static io.reprise.broker.ra.inbound.settings.ActivationProperty.CONNECTION_FACTORY_LOOKUP;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.CONNECTION_PARAMETERS;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.CONNECTOR_CLASS_NAME;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.CONSUMER_MAX_RATE;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.DESTINATION;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.DESTINATION_LOOKUP;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.DLQ_JNDI_NAME;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.DLQ_MAX_RESENT;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.JNDI_PARAMS;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.MAX_REDELIVERY;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.MAX_SESSION;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.RECONNECT_INTERVAL;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.SETUP_INTERVAL;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.SHARE_SUBSCRIPTIONS;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.SUBSCRIPTION_DURABILITY;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.SUBSCRIPTION_NAME;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.USE_DLQ;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.USE_JNDI;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Interprets activation properties that were written for Artemis's adapter. */
public final class ArtemisSettings {
    private static final String NOT_BOOLEAN = "(?!(true|false)$).*";
    private static final String NOT_POSITIVE = "0+|-\\d+";

    /** An application's own definition, or a factory for remote clients. A bean that used it would miss Reprise's messages. */
    private static final String FACTORY_OF_THIS_SERVER = "java:(app|module|comp|jboss/exported)/.*";

    private ArtemisSettings() {}

    /** Corrects, with a warning, the mistakes that Artemis tolerates. */
    static void tolerate(RawActivationProperties properties) {
        properties.replace(SUBSCRIPTION_DURABILITY, "(?!(non)?durable$).*", "NonDurable");
        properties.replace(MAX_SESSION, NOT_POSITIVE, "1");
        properties.replace(CONSUMER_MAX_RATE, "(?![+-]?\\d{1,9}$).*", "-1");
        properties.replace(SETUP_INTERVAL, NOT_POSITIVE, "100");
        properties.replace(RECONNECT_INTERVAL, NOT_POSITIVE, "1");
        List.of(USE_JNDI, SHARE_SUBSCRIPTIONS, USE_DLQ).forEach(flag -> properties.replace(flag, NOT_BOOLEAN, "false"));
        if (properties.text(DESTINATION_LOOKUP).isPresent()) {
            properties.ignore(DESTINATION, "destinationLookup is set");
            properties.replace(USE_JNDI, "false", "true");
        }
        if (properties.flag(SHARE_SUBSCRIPTIONS)
                && properties.text(SUBSCRIPTION_NAME).isEmpty()) {
            properties.ignore(SHARE_SUBSCRIPTIONS, "subscriptionName is not set");
        }
        tolerateDeadLettering(properties);
    }

    private static void tolerateDeadLettering(RawActivationProperties properties) {
        if (!properties.flagIfSet(USE_DLQ).orElse(true)) {
            properties.ignore(DLQ_MAX_RESENT, "useDLQ is false");
            properties.ignore(DLQ_JNDI_NAME, "useDLQ is false");
        }
        if (properties.text(MAX_REDELIVERY).isPresent()) {
            properties.ignore(DLQ_MAX_RESENT, "maxRedelivery is set");
        }
        properties
                .parse(DLQ_MAX_RESENT, Integer::valueOf)
                .filter(count -> !DLQ_MAX_RESENT.declared().includes(count))
                .ifPresent(count -> properties.ignore(DLQ_MAX_RESENT, "allowed: " + DLQ_MAX_RESENT.allowed()));
    }

    /** Whether the properties, as the container set them, make Artemis's adapter connect to a server of their choice. */
    public static boolean namesAnArtemisServer(Map<String, String> properties, Predicate<String> isForeignFactory) {
        Predicate<String> isSet = name -> !properties.getOrDefault(name, "").isBlank();
        String factory =
                properties.getOrDefault(CONNECTION_FACTORY_LOOKUP.key(), "").strip();
        if (!factory.isEmpty()) {
            // Artemis may not have bound its own names yet.
            return isSet.test(JNDI_PARAMS.key())
                    || factory.startsWith("java:/Artemis")
                    || (!factory.matches(FACTORY_OF_THIS_SERVER) && isForeignFactory.test(factory));
        }
        return remoteProperty(new RawActivationProperties(properties)).equals(Optional.of(CONNECTOR_CLASS_NAME))
                || Stream.of("discoveryAddress", "jgroupsFile", "jgroupsChannelName")
                        .anyMatch(isSet);
    }

    /** Returns the property that points at a remote Artemis, if any. */
    static Optional<ActivationProperty> remoteProperty(RawActivationProperties properties) {
        if (properties
                .text(CONNECTOR_CLASS_NAME)
                .filter(name -> !name.contains("InVM"))
                .isPresent()) {
            return Optional.of(CONNECTOR_CLASS_NAME);
        }
        return properties
                .text(CONNECTION_PARAMETERS)
                .filter(text -> text.contains("host="))
                .map(text -> CONNECTION_PARAMETERS);
    }
}
