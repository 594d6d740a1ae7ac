package io.reprise.broker.ra.inbound;

import static io.reprise.broker.ra.inbound.ActivationProperty.*;
import static io.reprise.broker.ra.inbound.ActivationProperty.CONSUMER_MAX_RATE;
import static io.reprise.broker.ra.inbound.ActivationProperty.FAILURE_PAUSE_INTERVAL;
import static io.reprise.broker.ra.inbound.ActivationProperty.MAX_MESSAGES_PER_TRANSACTION;
import static io.reprise.broker.ra.inbound.ActivationProperty.MAX_REDELIVERY;
import static io.reprise.broker.ra.inbound.ActivationProperty.MAX_SEQUENTIAL_DELIVERY_FAILURES;
import static io.reprise.broker.ra.inbound.ActivationProperty.MAX_UNCONFIRMED_MESSAGES;
import static io.reprise.broker.ra.inbound.ActivationProperty.MIRROR;
import static io.reprise.broker.ra.inbound.ActivationProperty.NOTIFY_LIVE;
import static io.reprise.broker.ra.inbound.ActivationProperty.OUTAGE_EXCEPTIONS;
import static io.reprise.broker.ra.inbound.ActivationProperty.PREFETCH;
import static io.reprise.broker.ra.inbound.ActivationProperty.REDELIVERY_DELAY_ENABLED;
import static io.reprise.broker.ra.inbound.ActivationProperty.REDELIVERY_DELAY_INITIAL_INTERVAL;
import static io.reprise.broker.ra.inbound.ActivationProperty.REDELIVERY_DELAY_MAX_INTERVAL;
import static io.reprise.broker.ra.inbound.ActivationProperty.REDELIVERY_DELAY_MULTIPLIER;
import static io.reprise.broker.ra.inbound.ActivationProperty.REJECT_EXCEPTIONS;
import static io.reprise.broker.ra.inbound.ActivationProperty.SHARED_DATA_SOURCE_REQUIRED;

import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.replay.ReplayLocation;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.VpnName;
import io.reprise.broker.ra.environment.Login;
import io.reprise.broker.ra.jms.DeserializationAllowList;
import io.reprise.broker.ra.jms.options.ReplayOptions;
import io.reprise.broker.ra.live.LiveSubscriptionSpec;
import io.reprise.broker.ra.shared.SharingSettings;
import jakarta.resource.spi.InvalidPropertyException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates activation properties and applies their defaults; see docs/reference/activation-properties.md. */
final class ActivationParser {
    private static final int MAX_SESSIONS = 10_000;
    private static final int DEFAULT_UNCONFIRMED = 256;
    private static final int MAX_UNCONFIRMED = 1_000;
    private static final int MAX_BATCH_MESSAGES = 1_000;
    private static final int DEFAULT_SESSIONS = 15;
    private static final int BEANS_PER_PROCESSOR = 4;
    private static final Duration DEFAULT_SETUP_INTERVAL = Duration.ofSeconds(2);
    private static final Duration DEFAULT_STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Map<String, EndpointKind> KINDS = Map.of(
            "jakarta.jms.queue", EndpointKind.QUEUE,
            "javax.jms.queue", EndpointKind.QUEUE,
            "queue", EndpointKind.QUEUE,
            "jakarta.jms.topic", EndpointKind.TOPIC_ENDPOINT,
            "javax.jms.topic", EndpointKind.TOPIC_ENDPOINT,
            "topic", EndpointKind.TOPIC_ENDPOINT);
    private static final Map<String, Boolean> DUPS_OK = Map.of(
            "auto-acknowledge", false,
            "auto_acknowledge", false,
            "dups-ok-acknowledge", true,
            "dups_ok_acknowledge", true);
    private static final Map<String, Boolean> DURABLE = Map.of("durable", true, "nondurable", false);

    private static final Map<String, Boolean> DIRECT =
            Map.of(LiveSubscriptionSpec.DIRECT, true, LiveSubscriptionSpec.GUARANTEED, false);
    private static final List<ActivationProperty> ENDPOINT_ONLY_PROPERTIES = List.of(
            SUBSCRIPTION_NAME,
            SHARE_SUBSCRIPTIONS,
            SUBSCRIPTIONS,
            PREFETCH,
            MAX_REDELIVERY,
            REDELIVERY_DELAY_ENABLED,
            REDELIVERY_DELAY_INITIAL_INTERVAL,
            REDELIVERY_DELAY_MAX_INTERVAL,
            REDELIVERY_DELAY_MULTIPLIER,
            REJECT_EXCEPTIONS,
            REPLAY_FROM);

    /** A system property can give all beans these. */
    static final List<ActivationProperty> SERVER_WIDE = List.of(
            MAX_SEQUENTIAL_DELIVERY_FAILURES,
            FAILURE_PAUSE_INTERVAL,
            OUTAGE_EXCEPTIONS,
            REJECT_EXCEPTIONS,
            MAX_UNCONFIRMED_MESSAGES);

    private final RawActivationProperties rawProperties;

    private ActivationParser(RawActivationProperties rawProperties) {
        this.rawProperties = rawProperties;
    }

    static ActivationSettings parse(Map<String, String> properties) throws InvalidPropertyException {
        RawActivationProperties rawProperties = new RawActivationProperties(properties);
        ArtemisSettings.tolerate(rawProperties);
        ActivationSettings settings = new ActivationParser(rawProperties).settings();
        if (!rawProperties.problems().isEmpty()) {
            throw new InvalidPropertyException("activation properties: " + String.join("; ", rawProperties.problems()));
        }
        return settings;
    }

    private ActivationSettings settings() {
        ActivationSettings.Flow flow = flow();
        int sessions = flow.live().isPresent() ? 1 : DEFAULT_SESSIONS;
        return new ActivationSettings(
                identity(),
                destination(),
                subscription(),
                endpoint(),
                flow,
                delivery(sessions),
                pause(),
                setup(),
                rawProperties.remarks());
    }

    private ActivationSettings.Identity identity() {
        return new ActivationSettings.Identity(
                rawProperties.parse(VPN, VpnName::of).map(VpnName::text).orElse(null),
                rawProperties.text(CLIENT_ID).orElse(""),
                rawProperties.text(CONNECTION_FACTORY_LOOKUP).orElse(""),
                login(),
                ArtemisSettings.remoteProperty(rawProperties));
    }

    private Login login() {
        Optional<String> user = rawProperties.text(USER);
        Optional<String> password = rawProperties.text(PASSWORD);
        if (user.isPresent() && password.isEmpty()) {
            rawProperties.addConflict(PASSWORD, USER, "a user requires a password");
        }
        if (user.isEmpty() && password.isPresent()) {
            rawProperties.addConflict(USER, PASSWORD, "a password requires a user");
        }
        return user.isEmpty() ? Login.NONE : new Login(user.get(), password.orElse(""));
    }

    private ActivationSettings.Destination destination() {
        String plainName = rawProperties.text(DESTINATION).orElse("");
        String lookup = rawProperties.text(DESTINATION_LOOKUP).orElse("");
        boolean useJndi = rawProperties.flag(USE_JNDI, true);
        if (plainName.isEmpty() && lookup.isEmpty()) {
            rawProperties.addProblem(DESTINATION, "", "missing; allowed: this or " + DESTINATION_LOOKUP.key());
        }
        return new ActivationSettings.Destination(lookup.isEmpty() ? plainName : lookup, kind(), useJndi);
    }

    private @Nullable EndpointKind kind() {
        return rawProperties.oneOf(DESTINATION_TYPE, KINDS).orElse(null);
    }

    private ActivationSettings.Subscription subscription() {
        boolean durable = rawProperties.oneOf(SUBSCRIPTION_DURABILITY, DURABLE).orElse(false);
        boolean shared = rawProperties.flag(SHARE_SUBSCRIPTIONS, false);
        List<TopicFilter> filters =
                rawProperties.parse(SUBSCRIPTIONS, ActivationParser::filters).orElse(List.of());
        String name = durable || shared ? rawProperties.text(SUBSCRIPTION_NAME).orElse("") : "";
        return new ActivationSettings.Subscription(
                durable, name, shared, filters, rawProperties.flag(AUTO_CREATE, false));
    }

    private ActivationSettings.Endpoint endpoint() {
        Optional<String> deadMessageQueue = rawProperties.text(DLQ_JNDI_NAME);
        return new ActivationSettings.Endpoint(
                rawProperties.attribute(ACCESS_TYPE, EndpointAttributes.ACCESS_TYPE),
                rawProperties.flag(USE_DLQ, deadMessageQueue.isPresent()),
                deadMessageQueue);
    }

    private static List<TopicFilter> filters(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .map(TopicFilter::of)
                .distinct()
                .toList();
    }

    private ActivationSettings.Flow flow() {
        RedeliveryOverride redelivery = new RedeliveryOverride(
                rawProperties
                        .attribute(MAX_REDELIVERY, EndpointAttributes.MAX_REDELIVERY)
                        .map(Math::toIntExact)
                        .or(() -> rawProperties.parse(DLQ_MAX_RESENT, count -> Integer.parseInt(count) + 1)),
                rawProperties.attribute(REDELIVERY_DELAY_ENABLED, EndpointAttributes.REDELIVERY_DELAY_ENABLED),
                rawProperties.attribute(
                        REDELIVERY_DELAY_INITIAL_INTERVAL, EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL),
                rawProperties.attribute(
                        REDELIVERY_DELAY_MAX_INTERVAL, EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL),
                rawProperties
                        .attribute(REDELIVERY_DELAY_MULTIPLIER, EndpointAttributes.REDELIVERY_DELAY_MULTIPLIER)
                        .map(Math::toIntExact));
        return new ActivationSettings.Flow(
                rawProperties
                        .parse(MESSAGE_SELECTOR, ActivationParser::selector)
                        .orElse(""),
                SubscriberText.ofBean(rawProperties.asWritten(MESSAGE_SELECTOR)),
                rawProperties.attribute(PREFETCH, EndpointAttributes.PREFETCH).orElse(Prefetch.INHERIT),
                redelivery,
                replay(),
                live());
    }

    /** Returns the live (queueless) topic subscription, if any. Setting any of its properties makes the bean a live subscriber. */
    private Optional<LiveSubscriptionSpec> live() {
        boolean mirror = rawProperties.flag(MIRROR, false);
        boolean notifyLive = rawProperties.flag(NOTIFY_LIVE, false);
        if (notifyLive && !mirror) {
            rawProperties.addConflict(NOTIFY_LIVE, MIRROR, "it needs mirror=true");
        }
        boolean liveOptionSet = mirror
                || rawProperties.text(SNAPSHOT).isPresent()
                || rawProperties.text(HISTORY).isPresent()
                || rawProperties.text(CONFLATE).isPresent();
        Optional<Boolean> direct = rawProperties.oneOf(TOPIC_DELIVERY, DIRECT);
        if (liveOptionSet && direct.equals(Optional.of(false))) {
            rawProperties.addConflict(
                    TOPIC_DELIVERY, mirror ? MIRROR : firstLiveOption(), "it applies only to live subscribers");
        }
        boolean snapshot = rawProperties.flag(SNAPSHOT, true);
        int history = rawProperties.number(HISTORY, 0, Integer.MAX_VALUE, 0);
        Duration conflation =
                rawProperties.duration(CONFLATE, Duration.ofMillis(1)).orElse(Duration.ZERO);
        if (history > 0 && !snapshot) {
            rawProperties.addConflict(SNAPSHOT, HISTORY, "history falls back to the snapshot");
        }
        if (!liveOptionSet && !direct.orElse(false)) {
            return Optional.empty();
        }
        rejectEndpointOnlyProperties();
        if (mirror) {
            rejectConflictsWithMirror(history, snapshot);
            return Optional.of(LiveSubscriptionSpec.ofMirror(conflation, notifyLive));
        }
        return Optional.of(LiveSubscriptionSpec.of(history, snapshot, conflation));
    }

    private void rejectConflictsWithMirror(int history, boolean snapshot) {
        if (history > 0 || !snapshot) {
            rawProperties.addConflict(snapshot ? HISTORY : SNAPSHOT, MIRROR, "a mirror starts with the snapshots");
        }
        if (rawProperties.text(MESSAGE_SELECTOR).isPresent()) {
            rawProperties.addConflict(MESSAGE_SELECTOR, MIRROR, LiveSubscriptionSpec.NO_SELECTOR);
        }
        if (rawProperties.number(MAX_SESSION, 1, MAX_SESSIONS, 1) > 1) {
            rawProperties.addConflict(MAX_SESSION, MIRROR, "several sessions would apply the changes out of order");
        }
    }

    private ActivationProperty firstLiveOption() {
        return rawProperties.text(SNAPSHOT).isPresent()
                ? SNAPSHOT
                : rawProperties.text(HISTORY).isPresent() ? HISTORY : CONFLATE;
    }

    /** Reports each property that applies only to consumers of an endpoint. */
    private void rejectEndpointOnlyProperties() {
        for (ActivationProperty property : ENDPOINT_ONLY_PROPERTIES) {
            if (rawProperties.text(property).isPresent()) {
                rawProperties.addConflict(property, TOPIC_DELIVERY, "a live subscriber has no endpoint");
            }
        }
    }

    private Optional<ReplayOptions> replay() {
        Optional<String> from = rawProperties.text(REPLAY_FROM);
        Optional<ReplayLocation> location = rawProperties.parse(REPLAY_FROM, ActivationParser::location);
        Optional<String> id = rawProperties.parse(REPLAY_ID, ActivationParser::replayId);
        if (from.isPresent() && rawProperties.text(REPLAY_ID).isEmpty()) {
            rawProperties.addConflict(REPLAY_FROM, REPLAY_ID, "a replay needs an id so that it runs only once");
        }
        if (from.isEmpty() && id.isPresent()) {
            rawProperties.addConflict(REPLAY_ID, REPLAY_FROM, "no replay is requested");
        }
        return from.flatMap(text -> location.flatMap(found -> id.map(name -> new ReplayOptions(text, found, name))));
    }

    private static ReplayLocation location(String text) {
        try {
            return ReplayLocation.parse(REPLAY_FROM.key(), text);
        } catch (BrokerException malformed) {
            throw new IllegalArgumentException(malformed);
        }
    }

    private static String selector(String text) {
        SelectorParser.parse(text);
        return text;
    }

    private static String replayId(String text) {
        if (!ReplayOptions.isValidId(text)) {
            throw new IllegalArgumentException("too long");
        }
        return text;
    }

    /** Parses the delivery settings. The default number of sessions is also limited per processor. */
    private ActivationSettings.Delivery delivery(int defaultSessions) {
        int processors = Runtime.getRuntime().availableProcessors();
        int sessions = rawProperties.number(
                MAX_SESSION, 1, MAX_SESSIONS, Math.min(defaultSessions, BEANS_PER_PROCESSOR * processors));
        return new ActivationSettings.Delivery(
                rawProperties.oneOf(ACKNOWLEDGE_MODE, DUPS_OK).orElse(false),
                sessions,
                rawProperties.number(CONSUMER_MAX_RATE, Integer.MIN_VALUE, Integer.MAX_VALUE, -1),
                rawProperties.number(MAX_MESSAGES_PER_TRANSACTION, 1, MAX_BATCH_MESSAGES, 1),
                unconfirmed(sessions),
                rawProperties
                        .duration(TRANSACTION_TIMEOUT, Duration.ofSeconds(1))
                        .orElse(Duration.ZERO),
                rawProperties.duration(STOP_TIMEOUT, Duration.ofMillis(1)).orElse(DEFAULT_STOP_TIMEOUT),
                rawProperties
                        .parse(DESERIALIZATION_ALLOW_LIST, DeserializationAllowList::parse)
                        .orElse(DeserializationAllowList.EVERYTHING),
                rawProperties.text(SHARED_DATA_SOURCE),
                rawProperties.flag(SHARED_DATA_SOURCE_REQUIRED));
    }

    /** A bean with one session may rely on getting at most its last message again. */
    private ActivationSettings.Unconfirmed unconfirmed(int sessions) {
        boolean setByBean = rawProperties.text(MAX_UNCONFIRMED_MESSAGES).isPresent();
        rawProperties.defaultToSystemProperty(MAX_UNCONFIRMED_MESSAGES);
        return new ActivationSettings.Unconfirmed(
                rawProperties.number(
                        MAX_UNCONFIRMED_MESSAGES, 0, MAX_UNCONFIRMED, sessions == 1 ? 0 : DEFAULT_UNCONFIRMED),
                setByBean);
    }

    private ActivationSettings.Pause pause() {
        boolean ownInterval = rawProperties.text(FAILURE_PAUSE_INTERVAL).isPresent();
        SERVER_WIDE.forEach(rawProperties::defaultToSystemProperty);
        int failures = rawProperties.number(MAX_SEQUENTIAL_DELIVERY_FAILURES, 0, Integer.MAX_VALUE, 0);
        Duration interval = rawProperties
                .duration(FAILURE_PAUSE_INTERVAL, Duration.ofMillis(1))
                .orElse(Duration.ZERO);
        ExceptionNames outages =
                rawProperties.parse(OUTAGE_EXCEPTIONS, ExceptionNames::parse).orElse(ExceptionNames.NONE);
        boolean shares = SharingSettings.ofBean(rawProperties.text(SHARED_DATA_SOURCE), Optional.of(false))
                .isPresent();
        if (ownInterval
                && !interval.isZero()
                && failures == 0
                && outages.names().isEmpty()
                && !shares) {
            rawProperties.addConflict(
                    FAILURE_PAUSE_INTERVAL, MAX_SEQUENTIAL_DELIVERY_FAILURES, "pausing after failures is not enabled");
        }
        return new ActivationSettings.Pause(
                failures,
                interval,
                outages,
                rawProperties.parse(REJECT_EXCEPTIONS, ExceptionNames::parse).orElse(ExceptionNames.NONE));
    }

    private ActivationSettings.Setup setup() {
        Duration interval = rawProperties
                .duration(SETUP_INTERVAL, Duration.ofMillis(1))
                .or(() -> rawProperties.duration(RECONNECT_INTERVAL, Duration.ofSeconds(1)))
                .orElse(DEFAULT_SETUP_INTERVAL);
        if (interval.isZero()) {
            rawProperties.addProblem(SETUP_INTERVAL, "0", "allowed: more than 0");
        }
        return new ActivationSettings.Setup(rawProperties.number(SETUP_ATTEMPTS, -1, Integer.MAX_VALUE, -1), interval);
    }
}
