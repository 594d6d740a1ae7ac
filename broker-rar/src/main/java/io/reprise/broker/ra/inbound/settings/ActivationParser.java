package io.reprise.broker.ra.inbound.settings;

import static io.reprise.broker.ra.inbound.settings.ActivationProperty.*;
import static io.reprise.broker.ra.inbound.settings.ActivationProperty.REPLAY_KEEP_BACKLOG;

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
import io.reprise.broker.ra.artemis.ClassLists;
import io.reprise.broker.ra.environment.Login;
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
public final class ActivationParser {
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

    public static ActivationSettings parse(Map<String, String> properties) throws InvalidPropertyException {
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
        int sessions = flow.live().isPresent() ? 1 : RawActivationProperties.defaultNumber(MAX_SESSION);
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
        boolean useJndi = rawProperties.flag(USE_JNDI);
        if (plainName.isEmpty() && lookup.isEmpty()) {
            rawProperties.addProblem(DESTINATION, "", "missing; allowed: this or " + DESTINATION_LOOKUP.key());
        }
        return new ActivationSettings.Destination(lookup.isEmpty() ? plainName : lookup, kind(), useJndi);
    }

    private @Nullable EndpointKind kind() {
        return rawProperties
                .choiceIfSet(DESTINATION_TYPE)
                .map(type -> type.endsWith("Queue") ? EndpointKind.QUEUE : EndpointKind.TOPIC_ENDPOINT)
                .orElse(null);
    }

    private ActivationSettings.Subscription subscription() {
        boolean durable = rawProperties.choice(SUBSCRIPTION_DURABILITY).equals("Durable");
        boolean shared = rawProperties.flag(SHARE_SUBSCRIPTIONS);
        List<TopicFilter> filters =
                rawProperties.parse(SUBSCRIPTIONS, ActivationParser::filters).orElse(List.of());
        String name = durable || shared ? rawProperties.text(SUBSCRIPTION_NAME).orElse("") : "";
        return new ActivationSettings.Subscription(durable, name, shared, filters, rawProperties.flag(AUTO_CREATE));
    }

    private ActivationSettings.Endpoint endpoint() {
        Optional<String> deadMessageQueue = rawProperties.text(DLQ_JNDI_NAME);
        return new ActivationSettings.Endpoint(
                rawProperties.attribute(ACCESS_TYPE, EndpointAttributes.ACCESS_TYPE),
                rawProperties.flagIfSet(USE_DLQ).orElse(deadMessageQueue.isPresent()),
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
        boolean mirror = rawProperties.flag(MIRROR);
        boolean notifyLive = rawProperties.flag(NOTIFY_LIVE);
        if (notifyLive && !mirror) {
            rawProperties.addConflict(NOTIFY_LIVE, MIRROR, "it needs mirror=true");
        }
        boolean liveOptionSet = mirror
                || rawProperties.text(SNAPSHOT).isPresent()
                || rawProperties.text(HISTORY).isPresent()
                || rawProperties.text(CONFLATE).isPresent();
        Optional<Boolean> direct = rawProperties.choiceIfSet(TOPIC_DELIVERY).map(LiveSubscriptionSpec.DIRECT::equals);
        if (liveOptionSet && direct.equals(Optional.of(false))) {
            rawProperties.addConflict(
                    TOPIC_DELIVERY, mirror ? MIRROR : firstLiveOption(), "it applies only to live subscribers");
        }
        boolean snapshot = rawProperties.flag(SNAPSHOT);
        int history = rawProperties.number(HISTORY);
        Duration conflation = rawProperties.duration(CONFLATE);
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
        if (rawProperties.numberIfSet(MAX_SESSION).orElse(1) > 1) {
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
        for (ActivationProperty option : List.of(REPLAY_ID, REPLAY_ACCEPT_GAP, REPLAY_KEEP_BACKLOG)) {
            if (from.isEmpty() && rawProperties.text(option).isPresent()) {
                rawProperties.addConflict(option, REPLAY_FROM, "no replay is requested");
            }
        }
        boolean acceptGap = rawProperties.flag(REPLAY_ACCEPT_GAP);
        Optional<Boolean> keepBacklog = rawProperties.flagIfSet(REPLAY_KEEP_BACKLOG);
        return from.flatMap(text -> location.flatMap(found ->
                id.map(name -> new ReplayOptions(text, found, name, acceptGap, ReplayOptions.backlog(keepBacklog)))));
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
        int sessions = rawProperties
                .numberIfSet(MAX_SESSION)
                .orElse(Math.min(defaultSessions, SESSIONS_PER_PROCESSOR * processors));
        return new ActivationSettings.Delivery(
                rawProperties.choice(ACKNOWLEDGE_MODE).equals("Dups-ok-acknowledge"),
                sessions,
                rawProperties.number(CONSUMER_MAX_RATE),
                rawProperties.number(MAX_MESSAGES_PER_TRANSACTION),
                unconfirmed(),
                rawProperties.duration(TRANSACTION_TIMEOUT),
                rawProperties.duration(STOP_TIMEOUT),
                ClassLists.of(
                        rawProperties.text(DESERIALIZATION_ALLOW_LIST).orElse(null),
                        rawProperties.text(DESERIALIZATION_DENY_LIST).orElse(null)),
                rawProperties.text(SHARED_DATA_SOURCE),
                rawProperties.flagIfSet(SHARED_DATA_SOURCE_REQUIRED));
    }

    private ActivationSettings.Unconfirmed unconfirmed() {
        boolean setByBean = rawProperties.text(MAX_UNCONFIRMED_MESSAGES).isPresent();
        rawProperties.defaultToSystemProperty(MAX_UNCONFIRMED_MESSAGES);
        return new ActivationSettings.Unconfirmed(rawProperties.numberIfSet(MAX_UNCONFIRMED_MESSAGES), setByBean);
    }

    private ActivationSettings.Pause pause() {
        boolean ownInterval = rawProperties.text(FAILURE_PAUSE_INTERVAL).isPresent();
        SERVER_WIDE.forEach(rawProperties::defaultToSystemProperty);
        int failures = rawProperties.number(MAX_SEQUENTIAL_DELIVERY_FAILURES);
        Duration interval = rawProperties.duration(FAILURE_PAUSE_INTERVAL);
        ExceptionNames outages = rawProperties.parseOrDefault(OUTAGE_EXCEPTIONS, ExceptionNames::parse);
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
                failures, interval, outages, rawProperties.parseOrDefault(REJECT_EXCEPTIONS, ExceptionNames::parse));
    }

    private ActivationSettings.Setup setup() {
        Duration interval = rawProperties
                .durationIfSet(SETUP_INTERVAL)
                .or(() -> rawProperties.durationIfSet(RECONNECT_INTERVAL))
                .orElseGet(() -> rawProperties.duration(SETUP_INTERVAL));
        if (interval.isZero()) {
            rawProperties.addProblem(SETUP_INTERVAL, "0", "allowed: more than 0");
        }
        return new ActivationSettings.Setup(rawProperties.number(SETUP_ATTEMPTS), interval);
    }
}
