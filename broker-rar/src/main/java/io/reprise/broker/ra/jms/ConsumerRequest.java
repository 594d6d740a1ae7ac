package io.reprise.broker.ra.jms;

import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a new Jakarta Messaging or AMQP consumer.
 *
 * @param subscription the {@link SubscriptionEndpoint} name of a durable or shared subscription; otherwise empty
 * @param selector empty for all messages
 * @param jmsDefaults whether a new endpoint gets the Jakarta Messaging defaults
 * @param clientSession see {@link io.reprise.broker.model.delivery.BindRequest#clientSession}
 * @param text how a durable subscriber wrote its request; null if it is not known
 */
public record ConsumerRequest(
        Kind kind,
        DestinationOptions destination,
        String subscription,
        String selector,
        String clientName,
        boolean jmsDefaults,
        String clientSession,
        @Nullable SubscriberText text) {
    /** Creates a request without a client session id, as AMQP consumers use. The engine groups those by connection instead. */
    public ConsumerRequest(
            Kind kind,
            DestinationOptions destination,
            String subscription,
            String selector,
            String clientName,
            boolean jmsDefaults) {
        this(kind, destination, subscription, selector, clientName, jmsDefaults, "", null);
    }

    public ConsumerRequest writtenAs(@Nullable SubscriberText written) {
        return new ConsumerRequest(
                kind, destination, subscription, selector, clientName, jmsDefaults, clientSession, written);
    }

    /** A queue, or one of the four kinds of topic subscription [JMS 3.1 §8.3]. */
    public enum Kind {
        QUEUE,
        TOPIC,
        SHARED,
        DURABLE,
        SHARED_DURABLE;

        public static Kind ofTopic(boolean durable, boolean shared) {
            if (durable) {
                return shared ? SHARED_DURABLE : DURABLE;
            }
            return shared ? SHARED : TOPIC;
        }
    }

    /** Adds a condition to a selector. The selector is validated alone first, so that a syntax error quotes the application's own text. */
    public static String narrowSelector(VpnSpi vpn, String selector, String condition) {
        vpn.selector(selector);
        return selector.isEmpty() ? condition : "(" + condition + ") AND (" + selector + ")";
    }

    public boolean durable() {
        return kind == Kind.DURABLE || kind == Kind.SHARED_DURABLE;
    }

    boolean shared() {
        return kind == Kind.SHARED || kind == Kind.SHARED_DURABLE;
    }
}
