package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.ra.artemis.ArtemisNames;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import io.reprise.broker.ra.core.message.CoreNames;
import io.reprise.broker.ra.core.message.CoreSelectors;
import io.reprise.broker.ra.jms.SubscriptionEndpoint;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.api.core.SimpleString;

/** Translates between Artemis's queues and Reprise's endpoints. A method throws a {@code BrokerException} if there is no translation. */
final class Counterparts {
    /** Marks the name of a subscription that was shortened, or had characters that an endpoint's name cannot have. */
    private static final Pattern REWRITTEN = Pattern.compile("~[0-9a-f-]{36}$|(?<!\\\\)\\\\[0-9a-f]{2}");

    /** The selector of a no-local subscriber in the server; see {@code MessageIds}. */
    private static final Pattern NO_LOCAL = Pattern.compile(
            "\\(?JMSMessageID IS NULL OR JMSMessageID NOT LIKE 'ID:\\p{XDigit}{16}-%'(?:\\) AND \\((.*)\\))?",
            Pattern.DOTALL);

    private static final Pattern CLIENT_ID = Pattern.compile("((?:[^.\\\\]|\\\\.)+)\\.");

    private Counterparts() {}

    static EndpointKey endpoint(ArtemisQueue queue) {
        return endpoint(queue.name(), queue.subscription());
    }

    static EndpointKey endpoint(String queue, boolean subscription) {
        return subscription
                ? new EndpointKey(EndpointKind.TOPIC_ENDPOINT, SubscriptionEndpoint.ofEscaped(queue))
                : new EndpointKey(
                        EndpointKind.QUEUE,
                        ConfigurationMapping.queueOf(queue)
                                .orElseGet(() -> EndpointName.ofNew(ArtemisNames.withoutPrefix(queue))
                                        .text()));
    }

    static TopicFilter topic(ArtemisQueue subscription, CoreNames names) {
        String filter = names.filter(subscription.address());
        CoreNames.requireExpressible(filter);
        return TopicFilter.of(filter);
    }

    static String selector(ArtemisQueue subscription) {
        return CoreSelectors.selector(SimpleString.of(subscription.filter()));
    }

    /** Returns the name for a new queue in Artemis. */
    static String queueName(EndpointView endpoint) {
        String name = endpoint.name();
        if (name.equals(EndpointName.DEAD_MESSAGE_QUEUE.text())) {
            return CoreNames.QUEUE_PREFIX + ConfigurationMapping.DEAD_LETTER_QUEUE;
        }
        if (EndpointName.isMqtt(name)) {
            throw new BrokerException(ErrorCode.NOT_SUPPORTED, "WildFly's Artemis has no MQTT sessions");
        }
        if (endpoint.kind() == EndpointKind.QUEUE) {
            return CoreNames.QUEUE_PREFIX + name;
        }
        if (REWRITTEN.matcher(name).find()) {
            throw new BrokerException(
                    ErrorCode.NOT_SUPPORTED,
                    "Its original name is not known. Let its subscriber consume the messages first");
        }
        return name;
    }

    static String address(EndpointView endpoint) {
        if (endpoint.kind() == EndpointKind.QUEUE) {
            return queueName(endpoint);
        }
        String topic = endpoint.subscriptions().isEmpty()
                ? ""
                : endpoint.subscriptions().get(0).text().replaceFirst("\\.\\*$", ".#");
        if (!topic.matches("[^*>]+")) {
            throw new BrokerException(ErrorCode.NOT_SUPPORTED, "Artemis has no address for its topic '" + topic + "'");
        }
        return CoreNames.TOPIC_PREFIX + ArtemisNames.withoutPrefix(topic);
    }

    /** Returns the filter that Artemis's client would send. */
    static String filter(EndpointView endpoint) {
        Matcher noLocal = NO_LOCAL.matcher(endpoint.settings().selector());
        Matcher clientId = CLIENT_ID.matcher(endpoint.name());
        String selector = noLocal.matches() && clientId.lookingAt()
                ? (noLocal.group(1) == null ? "" : noLocal.group(1) + " AND ") + "__AMQ_CID<>'"
                        + clientId.group(1).replaceAll("\\\\(.)", "$1") + "'"
                : endpoint.settings().selector();
        return Objects.requireNonNullElse(CoreSelectors.filter(selector), "");
    }

    /** Whether their topics or selectors differ. A subscriber deletes a subscription that differs from its own, with the messages. */
    static boolean differ(EndpointView subscription, ArtemisQueue queue, CoreNames names) {
        try {
            boolean sameSelector =
                    filter(subscription).strip().equals(queue.filter().strip())
                            || subscription
                                    .settings()
                                    .selector()
                                    .strip()
                                    .equals(selector(queue).strip());
            return !sameSelector || !subscription.subscriptions().equals(List.of(topic(queue, names)));
        } catch (BrokerException untranslatable) {
            return true;
        }
    }
}
