package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.artemis.AddressSettings;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.topic.TopicName;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * What Artemis's security settings allow one user. As there, only the most specific pattern that matches an address applies. The VPN's
 * access rules apply as well. Immutable.
 *
 * @param client whether the user has a role of the broker, and so may use the features that Artemis lacks
 */
public record Rights(Map<String, Set<Right>> byMatch, boolean client) {
    /** For a user who is a client of the broker. */
    public static final Rights ALL = new Rights(Map.of("#", EnumSet.allOf(Right.class)), true);

    /** The attributes of a role that have a meaning here. */
    public enum Right {
        SEND("send"),
        CONSUME("consume"),
        CREATE_DURABLE_QUEUE("create-durable-queue"),
        DELETE_DURABLE_QUEUE("delete-durable-queue"),
        CREATE_NON_DURABLE_QUEUE("create-non-durable-queue"),
        MANAGE("manage");

        private final String attribute;

        Right(String attribute) {
            this.attribute = attribute;
        }

        String attribute() {
            return attribute;
        }
    }

    public boolean isEmpty() {
        return byMatch.values().stream().allMatch(Set::isEmpty);
    }

    /** Throws {@code ACCESS_DENIED} unless the user is a client of the broker. */
    public void requireClient(String action) {
        if (!client) {
            throw new BrokerException(
                    ErrorCode.ACCESS_DENIED, action + " needs the role reprise-client; no security-setting allows it");
        }
    }

    /** Checks a destination under the address that WildFly gives it, however the client has spelled it. */
    public void require(Right right, TopicName destination) {
        if (!destination.isQueueTopic()) {
            require(right, topicAddress(destination.text()));
        } else if (destination.queueName().equals(EndpointName.DEAD_MESSAGE_QUEUE.text())) {
            require(right, "jms.queue." + ConfigurationMapping.DEAD_LETTER_QUEUE);
        } else {
            require(right, "jms.queue." + ArtemisNames.withoutPrefix(destination.queueName()));
        }
    }

    /** A filter with wildcards needs the right under every pattern. */
    public void requireOnTopics(Right right, String filter) {
        require(right, topicAddress(filter));
        if (filter.chars().anyMatch(c -> c == '*' || c == '>' || c == '#')
                && !(byMatch.containsKey("#")
                        && byMatch.values().stream().allMatch(rights -> rights.contains(right)))) {
            throw denied(right, filter);
        }
    }

    private static String topicAddress(String topic) {
        return "jms.topic." + ArtemisNames.withoutPrefix(topic);
    }

    /** Throws {@code ACCESS_DENIED} unless the user has the right on the address. */
    public void require(Right right, String address) {
        boolean granted = AddressSettings.matching(byMatch.keySet(), address).stream()
                .findFirst()
                .filter(match -> byMatch.getOrDefault(match, Set.of()).contains(right))
                .isPresent();
        if (!granted) {
            throw denied(right, address);
        }
    }

    private static BrokerException denied(Right right, String address) {
        return new BrokerException(
                ErrorCode.ACCESS_DENIED,
                "No security-setting gives this user the right '" + right.attribute() + "' on '" + address + "'");
    }
}
