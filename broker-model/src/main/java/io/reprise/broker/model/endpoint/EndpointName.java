package io.reprise.broker.model.endpoint;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.Sha256;
import io.reprise.broker.model.settings.NameRule;

/**
 * The validated name of a queue or topic endpoint. It has 1–200 characters, none of {@code * ? ' < > & ;}, and no
 * leading or trailing {@code /}. A leading {@code #} is reserved for the broker.
 */
public record EndpointName(String text) implements Comparable<EndpointName> {
    private static final NameRule RULE = new NameRule("endpoint name", 200);

    /** Each VPN's default dead message queue. */
    public static final EndpointName DEAD_MESSAGE_QUEUE = new EndpointName("#DEAD_MSG_QUEUE");

    /** The TIBCO EMS name for the default dead message queue. It is accepted as an alias wherever a queue is named. */
    public static final String UNDELIVERED = "$sys.undelivered";

    /** The name prefix of the queues for MQTT sessions and shared subscriptions. */
    public static final String MQTT_PREFIX = "#MQTT/";

    public static final String MQTT_SHARE_PREFIX = MQTT_PREFIX + "share/";

    private static final int MQTT_HASH_BYTES = 16;
    private static final String TEMPORARY_PREFIX = "#TEMP/";

    public EndpointName {
        RULE.check(text);
        if (text.startsWith("/") || text.endsWith("/")) {
            throw RULE.invalidName(text, "leading or trailing /", "none");
        }
    }

    /** Validates an endpoint name, allowing reserved names. Throws {@code INVALID_PARAMETER} if it is invalid. */
    public static EndpointName of(String text) {
        return new EndpointName(text);
    }

    /** Validates the name of an endpoint that a user creates, rejecting reserved names. */
    public static EndpointName ofNew(String text) {
        EndpointName name = new EndpointName(text);
        if (name.isReserved()) {
            throw RULE.invalidName(text, "leading #", "names without this prefix, which is reserved for the broker");
        }
        return name;
    }

    /**
     * Returns the name of a temporary endpoint. Only its prefix marks an endpoint as temporary.
     *
     * @throws BrokerException INVALID_PARAMETER
     */
    public static EndpointName ofTemporary(String suffix) {
        return new EndpointName(TEMPORARY_PREFIX + suffix);
    }

    public static boolean isTemporary(String text) {
        return text.startsWith(TEMPORARY_PREFIX);
    }

    /** Returns whether the MQTT listener creates and deletes the queue of that name. */
    public static boolean isMqtt(String text) {
        return text.startsWith(MQTT_PREFIX);
    }

    /** Returns whether this names the queue of one MQTT session, as opposed to a shared subscription's. */
    public static boolean isMqttSession(String text) {
        return isMqtt(text) && !text.startsWith(MQTT_SHARE_PREFIX);
    }

    /** Returns the name of an MQTT session's queue. */
    public static EndpointName ofMqttSession(String clientId) {
        return new EndpointName(MQTT_PREFIX + Sha256.hex(clientId, MQTT_HASH_BYTES));
    }

    /** Returns the name of the queue for {@code $share/group/filter}. */
    public static EndpointName ofMqttShare(String filter) {
        return new EndpointName(MQTT_SHARE_PREFIX + Sha256.hex(filter, MQTT_HASH_BYTES));
    }

    static boolean isValid(String text) {
        try {
            return new EndpointName(text).text.equals(text);
        } catch (BrokerException invalid) {
            return false;
        }
    }

    public boolean isReserved() {
        return text.startsWith("#");
    }

    @Override
    public int compareTo(EndpointName other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
