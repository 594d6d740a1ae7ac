package io.reprise.broker.ra.jms.options;

import static io.reprise.broker.ra.live.LiveSubscriptionSpec.MIRROR;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.ra.live.LiveSubscriptionSpec;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.qpid.jms.JmsDestination;

/**
 * A destination's name and the options that follow it as {@code ?name=value&name=value}, percent-encoded where
 * necessary. A queue name never contains {@code ?}, but a topic may. For a topic, the text after the last {@code ?}
 * therefore counts as options only if one of its names is a known option or begins with {@code replay}. Only consumers
 * may use options; sending and browsing reject them. See docs/jakarta-messaging.md. Immutable.
 *
 * @param name the name without options
 * @param replay the replay to start before the first delivery, if any
 * @param live the live subscription, if the consumer subscribes to a topic without a queue
 */
public record DestinationOptions(String name, Optional<ReplayOptions> replay, Optional<LiveSubscriptionSpec> live) {
    private static final String REPLAY_OPTIONS = ReplayOptions.FROM + " with " + ReplayOptions.ID;
    private static final String ALLOWED = REPLAY_OPTIONS + ", " + ReplayOptions.ACCEPT_GAP + " and "
            + ReplayOptions.KEEP_BACKLOG + "; " + String.join(", ", LiveOptions.NAMES);

    /** Throws INVALID_PARAMETER, naming the option that is unknown, repeated, malformed or missing. */
    public static DestinationOptions of(JmsDestination destination) {
        return of(destination.isQueue(), destination.getAddress());
    }

    /** Parses the options in the address of a queue or topic. */
    public static DestinationOptions of(boolean queue, String address) {
        int optionsIndex = optionsIndex(queue, address);
        if (optionsIndex < 0) {
            return new DestinationOptions(address, Optional.empty(), Optional.empty());
        }
        Map<String, String> values = parseOptions(address, address.substring(optionsIndex + 1));
        return new DestinationOptions(
                address.substring(0, optionsIndex), replay(address, values), LiveOptions.read(address, values));
    }

    /** Returns whether the name ends like the option {@code mirror}, which without another option is part of a topic's name. */
    public boolean endsLikeAMirror() {
        return name.endsWith("?" + MIRROR + "=true") || name.endsWith(";" + MIRROR + "=true");
    }

    /** Throws {@code code} if the destination has options, which the named operation would ignore. */
    public static void requireNone(JmsDestination destination, ErrorCode code, String operation) {
        int optionsIndex = optionsIndex(destination.isQueue(), destination.getAddress());
        if (optionsIndex >= 0) {
            throw BrokerException.refused(
                    code,
                    operation + " " + destination,
                    destination.getAddress().substring(optionsIndex),
                    "without options");
        }
    }

    /** Returns the index of the {@code ?} that starts the options, or a negative number if there are none. */
    public static int optionsIndex(boolean queue, String address) {
        if (queue) {
            return address.indexOf('?');
        }
        int optionsIndex = address.lastIndexOf('?');
        return optionsIndex >= 0 && looksLikeOptions(address.substring(optionsIndex + 1)) ? optionsIndex : -1;
    }

    private static boolean looksLikeOptions(String text) {
        return Arrays.stream(text.split("&", -1)).anyMatch(DestinationOptions::looksLikeAnOption);
    }

    /** Programs older than the option {@code mirror} may use a topic such as {@code files?mirror=true}, so that name alone is not enough. */
    private static boolean looksLikeAnOption(String text) {
        int equals = text.indexOf('=');
        String name = equals < 0 ? text : text.substring(0, equals);
        return name.toLowerCase(Locale.ROOT).startsWith("replay")
                || (!name.equalsIgnoreCase(MIRROR) && LiveOptions.NAMES.stream().anyMatch(name::equalsIgnoreCase));
    }

    private static Map<String, String> parseOptions(String address, String options) {
        Map<String, String> result = new LinkedHashMap<>();
        for (String option : options.split("&", -1)) {
            int equals = option.indexOf('=');
            String name = equals < 0 ? option : option.substring(0, equals);
            boolean known = ReplayOptions.NAMES.contains(name) || LiveOptions.NAMES.contains(name);
            if (!known) {
                throw invalidOption(address, "unknown option '" + name + "'", ALLOWED);
            }
            String value = equals < 0 ? "" : decoded(address, option.substring(equals + 1));
            if (result.put(name, value) != null) {
                throw invalidOption(address, name + " is given twice", "once");
            }
        }
        return result;
    }

    /** Percent-decodes a value. A plus sign is kept, because it occurs in time zone offsets. */
    private static String decoded(String address, String value) {
        try {
            return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw invalidOption(address, "'" + value + "'", "percent-encoded text");
        }
    }

    private static Optional<ReplayOptions> replay(String address, Map<String, String> values) {
        String from = values.get(ReplayOptions.FROM);
        String id = values.get(ReplayOptions.ID);
        if (ReplayOptions.NAMES.stream().noneMatch(values::containsKey)) {
            return Optional.empty();
        }
        if (from == null || id == null) {
            throw invalidOption(
                    address, (from == null ? ReplayOptions.FROM : ReplayOptions.ID) + " is missing", REPLAY_OPTIONS);
        }
        try {
            return Optional.of(ReplayOptions.of(
                    from, id, values.get(ReplayOptions.ACCEPT_GAP), values.get(ReplayOptions.KEEP_BACKLOG)));
        } catch (BrokerException malformed) {
            throw new BrokerException(
                    malformed.code(), "options of " + address + ": " + malformed.getMessage(), malformed);
        }
    }

    static BrokerException invalidOption(String address, String actual, String allowed) {
        return BrokerException.refused(ErrorCode.INVALID_PARAMETER, "options of " + address, actual, allowed);
    }
}
