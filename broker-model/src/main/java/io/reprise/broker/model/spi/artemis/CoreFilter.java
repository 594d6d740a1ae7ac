package io.reprise.broker.model.spi.artemis;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.selector.SelectorParser;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates Artemis's filter expressions, which differ from selectors in the names of the header fields. */
public final class CoreFilter {
    private static final Pattern TOKEN = Pattern.compile("(?:'[^']*+')++|[\\p{javaJavaIdentifierPart}]++");
    private static final Set<String> UNSUPPORTED = Set.of("AMQSize", "JMSExpiration", "AMQAddress", "_AMQ_GROUP_ID");
    private static final Map<String, String> NAMES = Map.of(
            "AMQPriority",
            "JMSPriority",
            "AMQDurable",
            "JMSDeliveryMode",
            "AMQTimestamp",
            "JMSTimestamp",
            "AMQUserID",
            "JMSMessageID",
            "AMQExpiration",
            "JMSExpiration",
            "AMQGroupID",
            "JMSXGroupID");
    private static final Map<String, String> MODES =
            Map.of("'DURABLE'", "'PERSISTENT'", "'NON_DURABLE'", "'NON_PERSISTENT'");

    private CoreFilter() {}

    /** Returns the equivalent selector, which is empty for a blank filter. Throws {@code INVALID_SELECTOR} if there is none. */
    public static String toSelector(String filter) {
        if (filter.isBlank()) {
            return "";
        }
        String selector = withStandardNames(filter);
        TOKEN.matcher(selector)
                .results()
                .map(MatchResult::group)
                .filter(UNSUPPORTED::contains)
                .findFirst()
                .ifPresent(name -> {
                    throw new BrokerException(ErrorCode.INVALID_SELECTOR, "A selector cannot refer to " + name);
                });
        SelectorParser.parse(selector);
        return selector;
    }

    /** Like {@link #toSelector}, but also throws if the selector is too long to be stored. */
    static String toStorableSelector(String filter) {
        String selector = toSelector(filter);
        SelectorParser.requireStorableLength(selector);
        return selector;
    }

    /** Replaces the names, and leaves everything else as it is. */
    private static String withStandardNames(String filter) {
        Map<String, String> literals = filter.contains("AMQDurable") ? MODES : Map.of();
        return TOKEN.matcher(filter)
                .replaceAll(token -> Matcher.quoteReplacement(
                        NAMES.getOrDefault(token.group(), literals.getOrDefault(token.group(), token.group()))));
    }
}
