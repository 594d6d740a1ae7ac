package io.reprise.broker.ra.inbound.settings;

import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import io.reprise.broker.model.spi.consumer.UnconfirmedMessages;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.ra.artemis.ClassLists;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.options.ReplayOptions;
import io.reprise.broker.ra.live.LiveSubscriptionSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The validated settings of an activation. The destination is resolved later. Immutable. */
public record ActivationSettings(
        Identity identity,
        Destination destination,
        Subscription subscription,
        Endpoint endpoint,
        Flow flow,
        Delivery delivery,
        Pause pause,
        Setup setup,
        List<String> remarks) {

    /** Returns the bean's redelivery settings. If it wants dead-lettering and nothing sets a delivery limit, the standard one applies. */
    public RedeliveryOverride redelivery(boolean endpointHasLimit) {
        RedeliveryOverride configured = flow.redelivery();
        if (endpointHasLimit
                || !endpoint.deadLettering()
                || configured.maxRedelivery().isPresent()) {
            return configured;
        }
        return new RedeliveryOverride(
                Optional.of(EndpointSettings.STANDARD_DELIVERIES),
                configured.delayEnabled(),
                configured.initialIntervalMillis(),
                configured.maxIntervalMillis(),
                configured.multiplierPercent());
    }

    /** @param activation the bean's class, followed by a number that changes with each activation */
    public PausePolicy pausePolicy(String activation) {
        return new PausePolicy(
                ActivationView.classNameOf(activation), pause.failures(), pause.interval(), delivery.maxSession() == 1);
    }

    /** Returns the effective values, for the log. */
    public String describe() {
        return "acknowledgeMode=" + (delivery.dupsOk() ? "Dups-ok-acknowledge" : "Auto-acknowledge")
                + ", maxSession=" + delivery.maxSession()
                + ", consumerMaxRate=" + delivery.maxRatePerSecond() + ", transactionTimeout="
                + delivery.transactionTimeout()
                + ", maxMessagesPerTransaction=" + delivery.maxMessagesPerTransaction()
                + ", maxUnconfirmedMessages="
                + delivery.unconfirmed().maxMessages().map(String::valueOf).orElse("default")
                + ", stopTimeout=" + delivery.stopTimeout()
                + ", setupAttempts=" + setup.attempts()
                + ", setupInterval=" + setup.interval()
                + ", subscriptions=" + subscription.filters()
                + ", autoCreate=" + subscription.autoCreate()
                + ", user=" + identity.login().username()
                + ", clientId=" + identity.clientId()
                + ", subscriptionName=" + subscription.name()
                + ", shareSubscriptions=" + subscription.shared()
                + ", messageSelector=" + flow.selector()
                + ", prefetch=" + flow.describePrefetch()
                + ", redelivery=" + flow.describeRedelivery()
                + flow.replay().map(options -> ", " + options).orElse("")
                + flow.live().map(options -> ", " + options).orElse("")
                + ", maxSequentialDeliveryFailures=" + pause.failures()
                + ", failurePauseInterval=" + pause.interval() + ", outageExceptions="
                + pause.outageExceptions().names() + ", rejectExceptions="
                + pause.rejectExceptions().names()
                + delivery.classLists()
                        .allowed()
                        .map(list -> ", deserializationAllowList=" + list)
                        .orElse("")
                + delivery.classLists()
                        .denied()
                        .map(list -> ", deserializationDenyList=" + list)
                        .orElse("");
    }

    /**
     * The consumer's VPN and identity.
     *
     * @param vpn null if not given
     * @param clientId empty if not given
     * @param connectionFactoryLookup empty if not given
     * @param login the user to whom the VPN's access rules apply
     * @param remoteProperty the property that points at a remote Artemis
     */
    public record Identity(
            @Nullable String vpn,
            String clientId,
            String connectionFactoryLookup,
            Login login,
            Optional<ActivationProperty> remoteProperty) {}

    /**
     * The destination to consume from.
     *
     * @param name a JNDI name or a plain name
     * @param kind null if not given; the type of the bound object then decides, and the default is a queue
     * @param useJndi false if the name is used literally, without a lookup
     */
    public record Destination(String name, @Nullable EndpointKind kind, boolean useJndi) {}

    /**
     * The subscription settings, which decide the messages that reach the endpoint.
     *
     * @param name the name of a durable or shared subscription; otherwise empty
     * @param filters the topic subscriptions to add to a queue
     * @param autoCreate whether a missing queue is created
     */
    public record Subscription(
            boolean durable, String name, boolean shared, List<TopicFilter> filters, boolean autoCreate) {}

    /**
     * The settings that the bean requires of its endpoint.
     *
     * @param deadLettering whether deliveries are limited even if the endpoint sets no limit
     * @param deadMessageQueue a JNDI name or a plain name
     */
    public record Endpoint(Optional<AccessType> accessType, boolean deadLettering, Optional<String> deadMessageQueue) {}

    /** The settings of this bean's own flow. An empty selector matches all; prefetch is per session. */
    public record Flow(
            String selector,
            SubscriberText text,
            Prefetch prefetch,
            RedeliveryOverride redelivery,
            Optional<ReplayOptions> replay,
            Optional<LiveSubscriptionSpec> live) {
        private Object describePrefetch() {
            return EndpointAttributes.PREFETCH.required(EndpointKind.QUEUE).write(prefetch);
        }

        private String describeRedelivery() {
            return redelivery.equals(RedeliveryOverride.NONE) ? "the endpoint's" : redelivery.toString();
        }
    }

    /**
     * The settings for delivery to the bean.
     *
     * @param dupsOk whether deliveries without a transaction are acknowledged in batches
     * @param maxSession the number of parallel sessions, at least 1
     * @param maxRatePerSecond the messages of each session; 0 or less for no limit
     * @param transactionTimeout zero for the server's default
     * @param stopTimeout how long a stop waits for running deliveries
     * @param sharedDataSource the activation property's value, which may be {@code none}
     */
    public record Delivery(
            boolean dupsOk,
            int maxSession,
            int maxRatePerSecond,
            int maxMessagesPerTransaction,
            Unconfirmed unconfirmed,
            Duration transactionTimeout,
            Duration stopTimeout,
            ClassLists classLists,
            Optional<String> sharedDataSource,
            Optional<Boolean> sharedDataSourceRequired) {

        /**
         * Automatic acknowledgement may repeat only a session's last message, and a bean with one session may rely on the same. Each of
         * a transacted bean's spare sessions waits for its own commit.
         */
        public int maxUnconfirmed(boolean transacted) {
            return unconfirmed
                    .maxMessages()
                    .orElse(transacted && maxSession > 1 ? UnconfirmedMessages.DEFAULT_LIMIT : 0);
        }
    }

    /**
     * How many finished messages may wait for their commit while the bean goes on.
     *
     * @param maxMessages empty for the default
     * @param setByBean false for the default and for the value of the system property
     */
    public record Unconfirmed(Optional<Integer> maxMessages, boolean setByBean) {}

    /** Which failures pause the bean; see {@link PausePolicy}. */
    public record Pause(
            int failures, Duration interval, ExceptionNames outageExceptions, ExceptionNames rejectExceptions) {
        public ExceptionNames namedExceptions() {
            return new ExceptionNames(
                    Stream.concat(outageExceptions.names().stream(), rejectExceptions.names().stream())
                            .distinct()
                            .toList());
        }
    }

    /** The retry settings for a missing destination; -1 attempts means no limit. */
    public record Setup(int attempts, Duration interval) {
        public boolean allows(int attemptsMade) {
            return attempts < 0 || attemptsMade < attempts;
        }
    }
}
