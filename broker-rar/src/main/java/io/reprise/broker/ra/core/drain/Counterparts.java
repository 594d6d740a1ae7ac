package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.spi.transfer.Transfers;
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
import org.apache.activemq.artemis.utils.SelectorTranslator;
import org.jspecify.annotations.Nullable;

/** Translates between Artemis's queues and Reprise's endpoints. A method throws a {@code BrokerException} if there is no translation. */
final class Counterparts {
    /** Marks the name of a subscription that was shortened, or had characters that an endpoint's name cannot have. */
    private static final Pattern REWRITTEN = Pattern.compile("~[0-9a-f-]{36}$|(?<!\\\\)\\\\[0-9a-f]{2}");

    /** The selector of a no-local subscriber in the server; see {@code MessageIds}. */
    private static final Pattern NO_LOCAL = Pattern.compile(
            "\\(?JMSMessageID IS NULL OR JMSMessageID NOT LIKE 'ID:\\p{XDigit}{16}-%'(?:\\) AND \\((.*)\\))?",
            Pattern.DOTALL);

    private static final Pattern CLIENT_ID = Pattern.compile("((?:[^.\\\\]|\\\\.)+)\\.");

    private static final String ENABLE_VPN = "If the VPN is disabled, run 'reprise migrate drain'. ";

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

    /** Returns the address for a new queue in Artemis. That of a subscription is the one that its subscriber will send. */
    static String address(EndpointBacklog backlog, @Nullable ArtemisQueue present, CoreNames names) {
        EndpointView endpoint = backlog.endpoint();
        if (endpoint.kind() == EndpointKind.QUEUE) {
            return queueName(endpoint);
        }
        SubscriberText text = backlog.subscriber();
        String earlier = present != null && hasTopic(endpoint, present, names) ? present.address() : null;
        if (earlier != null && (text == null || text.address().equals(earlier))) {
            return earlier;
        }
        String topic = endpoint.subscriptions().isEmpty()
                ? ""
                : endpoint.subscriptions().get(0).text();
        if (!topic.matches("[^*>]+(\\.\\*)?")) {
            throw new BrokerException(ErrorCode.NOT_SUPPORTED, "Artemis has no address for its topic '" + topic + "'");
        }
        if (text == null) {
            throw unknownText();
        }
        if (!text.address().isEmpty()) {
            return text.address();
        }
        String inServer = CoreNames.TOPIC_PREFIX + ArtemisNames.withoutPrefix(topic);
        if (earlier != null && !earlier.equals(inServer)) {
            throw new BrokerException(
                    ErrorCode.NOT_SUPPORTED,
                    "Its subscriber may use the address '" + earlier + "' or '" + inServer
                            + "', and Artemis would delete the messages under the wrong one. " + ENABLE_VPN
                            + "Let the subscriber consume the messages, delete the subscription, and repeat the move back");
        }
        return inServer;
    }

    /** Artemis's copy shows the subscriber's text only until one connects to Reprise, which accepts other spellings of it too. */
    static void requireKnownText(EndpointBacklog backlog) {
        if (!backlog.key().isQueue()
                && backlog.subscriber() == null
                && !backlog.endpoint().settings().owner().equals(Transfers.NO_OWNER_YET)) {
            throw unknownText();
        }
    }

    /** Returns the filter for a new queue in Artemis. That of a subscription is the one that its subscriber will send. */
    static String filter(EndpointBacklog backlog, @Nullable ArtemisQueue present) {
        EndpointView endpoint = backlog.endpoint();
        SubscriberText text = backlog.subscriber();
        if (text != null) {
            return filter(text);
        }
        if (endpoint.kind() == EndpointKind.QUEUE) {
            return equivalentFilter(endpoint).strip();
        }
        if (present != null && hasSelector(endpoint, present)) {
            return present.filter();
        }
        throw unknownText();
    }

    private static String filter(SubscriberText text) {
        if (!text.selector().isEmpty() && text.selector().isBlank()) {
            throw new BrokerException(
                    ErrorCode.NOT_SUPPORTED,
                    "Its subscriber has a blank selector, for which Artemis would delete the messages. Remove that selector from the application");
        }
        return text.translated() ? SelectorTranslator.convertToActiveMQFilterString(text.selector()) : text.selector();
    }

    private static BrokerException unknownText() {
        return new BrokerException(
                ErrorCode.NOT_SUPPORTED,
                "The exact text of its subscriber's topic and selector is not known, and Artemis would delete the messages if it differs. "
                        + ENABLE_VPN
                        + "Let the subscriber connect to Reprise once more, "
                        + "and repeat the move back");
    }

    /** Whether the subscriber might find another topic or selector in Artemis than its own. It would then delete the messages. */
    static boolean differ(EndpointBacklog subscription, ArtemisQueue queue, CoreNames names) {
        try {
            return !filter(subscription, queue).equals(queue.filter())
                    || !address(subscription, queue, names).equals(queue.address());
        } catch (BrokerException untranslatable) {
            return true;
        }
    }

    private static boolean hasTopic(EndpointView subscription, ArtemisQueue queue, CoreNames names) {
        try {
            return subscription.subscriptions().equals(List.of(topic(queue, names)));
        } catch (BrokerException untranslatable) {
            return false;
        }
    }

    private static boolean hasSelector(EndpointView subscription, ArtemisQueue queue) {
        return equivalentFilter(subscription).strip().equals(queue.filter().strip())
                || subscription
                        .settings()
                        .selector()
                        .strip()
                        .equals(selector(queue).strip());
    }

    /** Returns a filter with the meaning of the endpoint's selector. */
    private static String equivalentFilter(EndpointView endpoint) {
        Matcher noLocal = NO_LOCAL.matcher(endpoint.settings().selector());
        Matcher clientId = CLIENT_ID.matcher(endpoint.name());
        return noLocal.matches() && clientId.lookingAt()
                ? filter(SubscriberText.ofClient(
                        Objects.requireNonNullElse(noLocal.group(1), ""),
                        clientId.group(1).replaceAll("\\\\(.)", "$1")))
                : Objects.requireNonNullElse(
                        CoreSelectors.filter(endpoint.settings().selector()), "");
    }
}
