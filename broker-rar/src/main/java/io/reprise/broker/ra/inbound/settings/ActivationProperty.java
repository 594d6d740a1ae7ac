package io.reprise.broker.ra.inbound.settings;

import static io.reprise.broker.ra.inbound.settings.PropertyValues.anyText;
import static io.reprise.broker.ra.inbound.settings.PropertyValues.choice;
import static io.reprise.broker.ra.inbound.settings.PropertyValues.described;
import static io.reprise.broker.ra.inbound.settings.PropertyValues.flag;
import static io.reprise.broker.ra.inbound.settings.PropertyValues.milliseconds;
import static io.reprise.broker.ra.inbound.settings.PropertyValues.range;
import static io.reprise.broker.ra.inbound.settings.PropertyValues.seconds;

import io.reprise.broker.model.endpoint.EndpointAttribute;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.replay.ReplayLocation;
import io.reprise.broker.model.spi.consumer.UnconfirmedMessages;
import io.reprise.broker.ra.jms.options.ReplayOptions;
import io.reprise.broker.ra.live.LiveSubscriptionSpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Declares each activation property: its name, allowed values, default, aliases and description. {@link ActivationParser} reads the
 * ranges and defaults from here, and {@code docs/reference/activation-properties.md} is generated from this enum.
 *
 * <p>A new property also needs a setter in {@code RepriseActivationSpec}, a line in the parser, and its place in {@link ActivationSettings}
 * and in {@link ActivationSettings#describe}.
 */
public enum ActivationProperty {
    DESTINATION(
            "destination",
            anyText(),
            "JNDI name of a Queue or Topic. If nothing is bound there, [the text itself names the destination](../jakarta-messaging.md#a-beans-destination)."),
    DESTINATION_LOOKUP(
            "destinationLookup", anyText(), "The standard equivalent of `destination`. It takes precedence."),
    DESTINATION_TYPE(
            "destinationType",
            choice("jakarta.jms.Queue", "jakarta.jms.Topic", "javax.jms.Queue", "javax.jms.Topic", "Queue", "Topic")
                    .defaultIs("the type of the bound object, otherwise a queue"),
            "The kind of destination."),
    ACKNOWLEDGE_MODE(
            "acknowledgeMode",
            choice("Auto-acknowledge", "Dups-ok-acknowledge").byDefault("Auto-acknowledge"),
            "Whether deliveries without a transaction are acknowledged singly or in batches. Batches are faster, but [a crash repeats them](../guarantees.md#what-a-crash-repeats)."),
    SUBSCRIPTION_DURABILITY(
            "subscriptionDurability",
            choice("Durable", "NonDurable").byDefault("NonDurable"),
            "Whether a topic subscription outlives the bean. A non-durable one uses a temporary endpoint,"
                    + " with acknowledgements and redelivery, while the bean is active."),
    SUBSCRIPTION_NAME("subscriptionName", anyText(), "The name of a durable or shared subscription."),
    SHARE_SUBSCRIPTIONS(
            "shareSubscriptions",
            flag().byDefault(false),
            "Whether several consumers can share the subscription's messages."),
    CLIENT_ID("clientId", anyText(), "The client id; part of a durable subscription's identity.", "clientID"),
    CONNECTION_FACTORY_LOOKUP(
            "connectionFactoryLookup",
            anyText(),
            "A connection factory of this adapter, whose VPN is used where `vpn` is not given."),
    MESSAGE_SELECTOR(
            "messageSelector",
            described("a selector of Jakarta Messaging 3.1 §3.8"),
            "Filters the messages that the bean receives. A durable subscription stores only matching messages."),
    MAX_SESSION(
            "maxSession",
            range(1, 10_000)
                    .byDefault(
                            15,
                            ", but at most " + ActivationProperty.SESSIONS_PER_PROCESSOR
                                    + " per processor; 1 for a live subscriber"),
            "How many messages are delivered in parallel.",
            "maxSessions",
            "endpointPoolMaxSize"),
    CONSUMER_MAX_RATE(
            "consumerMaxRate",
            range(Integer.MIN_VALUE, Integer.MAX_VALUE, "messages per second; -1 or 0 means no limit")
                    .byDefault(-1),
            "The [highest rate](../tuning.md#limiting-a-beans-rate) of each session, as on Artemis."),
    SETUP_ATTEMPTS(
            "setupAttempts",
            range(-1, Integer.MAX_VALUE, "-1 or more; -1 means no limit").byDefault(-1),
            "Number of attempts to find a missing destination.",
            "reconnectAttempts"),
    SETUP_INTERVAL(
            "setupInterval",
            milliseconds(", or a duration such as `5s` or `PT5S`").byDefault(2000),
            "Interval between those attempts."),
    USER(
            "user",
            described("a user of the server's application security domain, with `password`"),
            "The user to whom access rules apply; needs the role `reprise-client`. If omitted, the client"
                    + " username is `default`.",
            "userName"),
    PASSWORD("password", described("with `user`"), "The user's password. A wrong one fails the activation."),
    VPN(
            "vpn",
            described("the name of a VPN").defaultIs("default"),
            "The message VPN. If it is missing, the bean waits and the health check names it."),
    SUBSCRIPTIONS(
            "subscriptions",
            described("topic filters, separated by commas"),
            "Topic subscriptions to add to the queue. One that you take out of the list is [removed again](../jakarta-messaging.md#changing-a-beans-subscriptions)."),
    AUTO_CREATE(
            "autoCreate",
            flag().byDefault(false),
            "Whether to create a missing queue, enabled and with time to live respected. A queue declared"
                    + " in the server is always created, with the Jakarta Messaging defaults."),
    ACCESS_TYPE(
            EndpointAttributes.ACCESS_TYPE,
            "Sets the access type of the bean's queue or durable subscription. Changing it requires the rights of the endpoint's owner."),
    USE_DLQ(
            "useDLQ",
            flag().defaultIs("true with `dLQMaxResent` or `dLQJNDIName`"),
            "`true` dead-letters a message after 10 deliveries if nothing else sets a limit. `false` leaves it to the endpoint."),
    DLQ_MAX_RESENT(
            "dLQMaxResent",
            range(0, 255),
            "Redeliveries before a message is dead-lettered. `maxRedelivery` wins over it. WildFly passes on the `dLQ` properties only with a lower-case `d`."),
    DLQ_JNDI_NAME(
            "dLQJNDIName",
            described("a queue, named as in `destination`").defaultIs("the endpoint's"),
            "Sets `deadMsgQueue` of the bean's queue or durable subscription. Changing it requires the rights of the endpoint's owner."),
    TRANSACTION_TIMEOUT(
            "transactionTimeout",
            seconds(", or a duration such as `30s` or `PT30S`; 0 is the server's default")
                    .byDefault(0),
            "The timeout of a delivery's transaction."),
    MAX_MESSAGES_PER_TRANSACTION(
            "maxMessagesPerTransaction",
            range(1, 1000).byDefault(1),
            "How many waiting messages may [share a transaction](../tuning.md#several-messages-per-transaction). More than 1 requires a container-managed transaction."),
    MAX_UNCONFIRMED_MESSAGES(
            UnconfirmedMessages.PROPERTY,
            range(0, 1_000)
                    .defaultIs("0; " + UnconfirmedMessages.DEFAULT_LIMIT + " with a transaction and several sessions"),
            "How many finished messages may wait for the disk while the bean [gets its next ones](../tuning.md#running-ahead-of-the-disk). A crash can repeat them. A transacted bean with several sessions has at most 32. If such a bean sets it itself, `maxSession` does not limit its [code after a commit](../tuning.md#code-that-runs-after-the-commit)."),
    SHARED_DATA_SOURCE(
            "sharedDataSource",
            described("the JNDI name of a JTA datasource; `none`")
                    .defaultIs("the system property `reprise.sharedDataSource`"),
            "Commits the bean's acknowledgement and sends [in its database transaction](../shared-transactions.md). Requires a container-managed transaction.",
            "sharedDatasource"),
    SHARED_DATA_SOURCE_REQUIRED(
            "sharedDataSourceRequired",
            flag().defaultIs("the system property `reprise.sharedDataSourceRequired`"),
            "Whether the bean [waits while its shared datasource is unusable](../shared-transactions.md#if-the-datasource-is-unusable), instead of committing without it.",
            "sharedDatasourceRequired"),
    STOP_TIMEOUT(
            "stopTimeout",
            milliseconds(", or a duration").byDefault(30000),
            "How long undeploying waits for running deliveries."),
    DESERIALIZATION_ALLOW_LIST(
            "deserializationAllowList",
            described("classes and packages, separated by commas; `*`").defaultIs("the server's; otherwise `*`"),
            "Classes that an ObjectMessage [may deserialize](../jakarta-messaging.md#objects-in-messages).",
            "deserializationWhiteList"),
    DESERIALIZATION_DENY_LIST(
            "deserializationDenyList",
            described("classes and packages, separated by commas; `*`").defaultIs("the server's"),
            "Classes that an ObjectMessage may not deserialize, even if they are allowed.",
            "deserializationBlackList"),
    USE_JNDI(
            "useJNDI",
            flag().byDefault(true),
            "With `false`, `destination` is the name of the queue or topic itself, even if it begins like a JNDI name."),
    RECONNECT_INTERVAL("reconnectInterval", seconds(""), "Legacy. `setupInterval` in seconds."),
    PREFETCH(
            EndpointAttributes.PREFETCH,
            "Messages prefetched per session. 0 uses the endpoint's setting, and `none` disables prefetch."),
    MAX_REDELIVERY(
            EndpointAttributes.MAX_REDELIVERY,
            "Maximum total deliveries of a message that fails in this bean; 0 means no limit."),
    REDELIVERY_DELAY_ENABLED(
            EndpointAttributes.REDELIVERY_DELAY_ENABLED, "Whether redelivery is delayed after a failure in this bean."),
    REDELIVERY_DELAY_INITIAL_INTERVAL(
            EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL, "Delay after the first failure."),
    REDELIVERY_DELAY_MAX_INTERVAL(EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL, "Maximum redelivery delay."),
    REDELIVERY_DELAY_MULTIPLIER(
            EndpointAttributes.REDELIVERY_DELAY_MULTIPLIER, "Growth of the delay after each failure; 200 doubles it."),
    MAX_SEQUENTIAL_DELIVERY_FAILURES(
            "maxSequentialDeliveryFailures",
            range(0, Integer.MAX_VALUE).byDefault(0),
            "Pauses the bean after this many consecutive failures across its sessions, involving at least"
                    + " two messages. With 0, only outages pause the bean."),
    FAILURE_PAUSE_INTERVAL(
            "failurePauseInterval",
            milliseconds(", or a duration such as `1s` or `PT1S`").byDefault(0),
            "Time between the [probes](../redelivery.md#outages) of a paused bean. With 0, a bean is probed every 10 s"
                    + " after a recognised outage, and otherwise waits for an administrator."),
    OUTAGE_EXCEPTIONS(
            "outageExceptions",
            described("fully qualified class names, separated by commas; `none`")
                    .byDefault("none"),
            "Exceptions that mean an [outage](../redelivery.md#outages), with their subclasses, anywhere in the chain"
                    + " of causes. They use up no attempt. Any list also covers a lost database connection."),
    REJECT_EXCEPTIONS(
            "rejectExceptions",
            described("fully qualified class names, separated by commas; `none`")
                    .byDefault("none"),
            "Exceptions that [dead-letter the message at once](../redelivery.md#rejecting-a-message)."),

    REPLAY_FROM(
            ReplayOptions.FROM,
            described(ReplayLocation.ALLOWED),
            "Start position of a replay to the bean's exclusive endpoint, requested before the first "
                    + "delivery. A rejected replay fails the activation."),
    REPLAY_ID(
            ReplayOptions.ID,
            described(ReplayOptions.ID_ALLOWED),
            "Identifies the replay; required with `replayFrom`. Each id starts one replay, however often "
                    + "the bean is deployed."),
    REPLAY_KEEP_BACKLOG(
            ReplayOptions.KEEP_BACKLOG,
            flag().defaultIs("they arrive in the order of publication"),
            "`true` replays none of the [waiting messages](../replay.md#waiting-messages), and holds them back until the range has been added. `false` discards those that it does not select."),
    REPLAY_ACCEPT_GAP(
            ReplayOptions.ACCEPT_GAP,
            flag().byDefault(false),
            "Starts the replay even if the log [lacks a part of its range](../replay.md#a-range-is-whole-or-refused)."),

    TOPIC_DELIVERY(
            LiveSubscriptionSpec.TOPIC_DELIVERY,
            choice(LiveSubscriptionSpec.GUARANTEED, LiveSubscriptionSpec.DIRECT)
                    .defaultIs("guaranteed; direct with `snapshot`, `history`, `conflate` or `mirror=true`"),
            "`guaranteed` uses a temporary endpoint. `direct` makes the bean a live subscriber, with "
                    + "snapshots and recovery but no acknowledgement or redelivery."),
    SNAPSHOT(
            LiveSubscriptionSpec.SNAPSHOT,
            flag().byDefault(true),
            "Whether a live subscriber first gets the newest retained message of each subject."),
    HISTORY(
            LiveSubscriptionSpec.HISTORY,
            range(0, Integer.MAX_VALUE).byDefault(0),
            "Number of recent guaranteed messages per subject that a live subscriber receives first, "
                    + "instead of the snapshot."),
    CONFLATE(
            LiveSubscriptionSpec.CONFLATE,
            milliseconds(", or a duration such as `0.5s`; 0 disables it").byDefault(0),
            "A live subscriber gets at most the newest message of each subject in each such interval."),
    MIRROR(
            LiveSubscriptionSpec.MIRROR,
            flag().byDefault(false),
            "A live subscriber gets only retained messages, and the messages `DELETED` and `RESET`, so that it can keep "
                    + "a copy of the snapshots. It has one session, and no selector or history."),
    NOTIFY_LIVE(
            LiveSubscriptionSpec.NOTIFY_LIVE,
            flag().byDefault(false),
            "A mirror also gets the message `LIVE` whenever its table has become complete."),
    PARTITION_COUNT("partitionCount", Support.NOT_BUILT),

    PROVIDER_ADAPTER_JNDI("providerAdapterJNDI", Support.LEGACY),
    MIN_SESSION("minSession", Support.LEGACY),
    KEEP_ALIVE("keepAlive", Support.LEGACY),
    MAX_MESSAGES("maxMessages", Support.LEGACY),
    SESSION_TRANSACTED("sessionTransacted", Support.LEGACY),
    DLQ_HANDLER("dLQHandler", Support.LEGACY),
    DLQ_USER("dLQUser", Support.LEGACY),
    DLQ_PASSWORD("dLQPassword", Support.LEGACY),
    DLQ_CLIENT_ID("dLQClientID", Support.LEGACY),
    FORCE_CLEAR_ON_SHUTDOWN("forceClearOnShutdown", Support.LEGACY),
    REDELIVER_UNSPECIFIED("redeliverUnspecified", Support.LEGACY),
    JNDI_PARAMS("jndiParams", Support.LEGACY),
    CONNECTOR_CLASS_NAME("connectorClassName", Support.LEGACY),
    CONNECTION_PARAMETERS("connectionParameters", Support.LEGACY),
    REBALANCE_CONNECTIONS("rebalanceConnections", Support.LEGACY);

    /** How a property is treated when it is set. */
    public enum Support {
        /** The property is implemented. */
        BUILT,
        /** The property is not implemented. Any value other than its default is rejected. */
        NOT_BUILT,
        /** The property comes from older adapters and has no effect. It is accepted with a warning. */
        LEGACY
    }

    /** WildFly pools this many instances of a bean for each processor [WILDFLY.md 6]. */
    static final int SESSIONS_PER_PROCESSOR = 4;

    private final String key;
    private final Support support;
    private final PropertyValues values;
    private final String text;
    private final List<String> aliases;

    ActivationProperty(String key, PropertyValues values, String text, String... aliases) {
        this.key = key;
        this.support = Support.BUILT;
        this.values = values;
        this.text = text;
        this.aliases = List.of(aliases);
    }

    /** Declares a property that mirrors an endpoint attribute, with the same name, range and unit. */
    ActivationProperty(EndpointAttribute<?> attribute, String text) {
        this(
                attribute.toString(),
                described(attribute.required(EndpointKind.QUEUE).allowed()).defaultIs("the endpoint's"),
                text);
    }

    ActivationProperty(String key, Support support) {
        this.key = key;
        this.support = support;
        this.values = described(support == Support.LEGACY ? "anything" : "nothing");
        this.text = support == Support.LEGACY
                ? "Accepted for compatibility; has no effect on Reprise."
                : "Not supported. Set it on the queue.";
        this.aliases = List.of();
    }

    /** Returns the property's name in the activation configuration. */
    public String key() {
        return key;
    }

    public Support support() {
        return support;
    }

    PropertyValues declared() {
        return values;
    }

    /** Describes the allowed values, for the manual and for error messages. */
    public String allowed() {
        return values.allowed();
    }

    /** Describes the default; empty if there is none. */
    public String defaultText() {
        return values.defaultText();
    }

    /** Returns the description for the manual. */
    public String text() {
        return text;
    }

    public List<String> aliases() {
        return aliases;
    }

    /** Returns the property with that name or alias. */
    static Optional<ActivationProperty> named(String name) {
        return Arrays.stream(values())
                .filter(property -> property.key.equals(name) || property.aliases.contains(name))
                .findFirst();
    }
}
