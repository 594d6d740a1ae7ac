package io.reprise.broker.model.spi.artemis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parts of an Artemis server's configuration that affect messages, whether read from files or from the running server. Names
 * of queues and topics have no prefix; addresses have one.
 *
 * @param addressSettings by match, the attributes that are set, under their names in WildFly
 */
public record ArtemisConfiguration(
        Map<String, Map<String, String>> addressSettings,
        List<JmsQueue> queues,
        List<String> topics,
        List<Divert> diverts,
        List<Extra> extras) {
    public static final String QUEUE_PREFIX = "jms.queue.";
    public static final String TOPIC_PREFIX = "jms.topic.";

    /** Returns the connector of a factory definition that names none. It is known only for WildFly's own set of connectors [WILDFLY.md 30]. */
    public static Optional<String> defaultConnector(Set<String> connectors) {
        return connectors.equals(Set.of("in-vm", "http-connector", "http-connector-throughput"))
                ? Optional.of("http-connector")
                : Optional.empty();
    }

    /** @param filter a selector or core filter; empty for none */
    public record JmsQueue(String name, String filter, boolean durable) {}

    /** The filter and the transformer's class name are empty if there is none. */
    public record Divert(
            String name,
            String address,
            String forwardingAddress,
            String filter,
            boolean exclusive,
            String transformer) {}

    /**
     * A part of the server that Reprise has no counterpart for.
     *
     * @param address the address or queue that it takes messages from; empty if it concerns all
     */
    public record Extra(Kind kind, String name, String address) {
        /** Each kind has the name of its element in WildFly, in upper case. */
        public enum Kind {
            QUEUE(
                    "The core queue gets no messages.",
                    "Replace it with a jms-queue and a divert, or with a durable subscription."),
            BRIDGE(
                    "The bridge forwards nothing, and the messages stay in Reprise.",
                    "Replace it with a jms-bridge whose source is a Reprise connection factory."),
            INTERCEPTOR(
                    "The interceptor sees no messages of Reprise.",
                    "Move its logic into the application, and remove it.");

            final String consequence;
            final String fix;

            Kind(String consequence, String fix) {
                this.consequence = consequence;
                this.fix = fix;
            }
        }
    }
}
