package io.reprise.broker.model.spi.artemis;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the {@code address-setting} elements that apply to an address: each attribute comes from the most specific match that sets it. */
public final class AddressSettings {
    public static final String ROOT = "#";

    /** The attributes that affect messages, with WildFly's defaults. The others tune Artemis's paging, counters and cluster. */
    public static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("address-full-policy", "PAGE"),
            Map.entry("auto-create-jms-queues", "false"),
            Map.entry("auto-create-queues", "false"),
            Map.entry("dead-letter-address", ""),
            Map.entry("expiry-address", ""),
            Map.entry("expiry-delay", "-1"),
            Map.entry("last-value-queue", "false"),
            Map.entry("max-delivery-attempts", "10"),
            Map.entry("max-redelivery-delay", "0"),
            Map.entry("max-size-bytes", "-1"),
            Map.entry("redelivery-delay", "0"),
            Map.entry("redelivery-multiplier", "1.0"),
            Map.entry("send-to-dla-on-no-route", "false"),
            Map.entry("slow-consumer-threshold", "-1"));

    private final Map<String, Map<String, String>> byMatch;

    /** @param match null if no element sets the attribute */
    record Value(String attribute, String text, @Nullable String match) {
        boolean isSet() {
            return match != null;
        }

        String element() {
            return elementOf(match == null ? ROOT : match);
        }

        long number() {
            return Long.parseLong(text);
        }

        boolean isTrue() {
            return Boolean.parseBoolean(text);
        }

        Finding finding(String consequence, String fix) {
            return new Finding(element(), attribute + "=" + text, consequence, fix);
        }
    }

    AddressSettings(Map<String, Map<String, String>> byMatch) {
        this.byMatch = byMatch;
    }

    public static String elementOf(String match) {
        return "address-setting " + match;
    }

    /** Returns a function from an attribute's name to its value for the address. */
    Function<String, Value> of(String address) {
        List<String> matches = matching(byMatch.keySet(), address);
        return attribute -> {
            String fallback = Objects.requireNonNull(DEFAULTS.get(attribute), attribute);
            for (String match : matches) {
                String text = Objects.requireNonNull(byMatch.get(match)).get(attribute);
                // The running server fills the root with defaults, so there they cannot be told from chosen values.
                if (text != null && !(match.equals(ROOT) && text.equals(fallback))) {
                    return new Value(attribute, text, match);
                }
            }
            return new Value(attribute, fallback, null);
        };
    }

    /** Returns the matches that apply to an address, the most specific first. Security settings follow the same rules. */
    public static List<String> matching(Collection<String> all, String address) {
        return all.stream()
                .filter(match -> matches(match, address))
                .sorted(Comparator.comparing(AddressSettings::rank).thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** In a match, {@code *} stands for one word and {@code #} for any number of words. Dots separate words. */
    static boolean matches(String match, String address) {
        if (match.equals(ROOT)) {
            return true;
        }
        String regex = Pattern.compile("\\.?#|\\*|.")
                .matcher(match)
                .results()
                .map(token -> switch (token.group()) {
                    case "#", ".#" -> "(?s:\\..+)?";
                    case "*" -> "[^.]+";
                    default -> Pattern.quote(token.group());
                })
                .collect(Collectors.joining());
        return address.matches(regex);
    }

    /**
     * Returns a key that sorts matches as Artemis prefers them: the exact one; then those with {@code *}, the later it comes the
     * better; then those with {@code #}, the longest first.
     */
    private static String rank(String match) {
        if (match.contains("#")) {
            return "2" + (Integer.MAX_VALUE - match.length());
        }
        return "1"
                + Stream.of(match.split("\\.", -1))
                        .map(word -> word.equals("*") ? "1" : "0")
                        .collect(Collectors.joining())
                + (Integer.MAX_VALUE - match.length());
    }
}
