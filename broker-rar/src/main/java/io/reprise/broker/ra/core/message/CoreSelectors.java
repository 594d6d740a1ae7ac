package io.reprise.broker.ra.core.message;

import io.reprise.broker.model.spi.artemis.CoreFilter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.utils.SelectorTranslator;
import org.jspecify.annotations.Nullable;

/**
 * Converts between selectors and the filters into which Artemis's client turns them. A client deletes a durable subscription whose filter
 * differs from the one that it would send, so {@link #filter} restores that text exactly.
 */
public final class CoreSelectors {
    private static final Pattern NO_LOCAL_FILTER =
            Pattern.compile("(?:(.*) AND )?" + CoreProperties.CONNECTION_ID + "<>'([^']*)'", Pattern.DOTALL);
    private static final String OTHER_ORIGIN = "JMS_Reprise_Origin IS NULL OR JMS_Reprise_Origin <> '";
    private static final Pattern NO_LOCAL_SELECTOR = Pattern.compile(
            "\\(" + OTHER_ORIGIN + CoreProperties.origin("([^']*)") + "'\\)(?: AND \\((.*)\\))?", Pattern.DOTALL);

    private CoreSelectors() {}

    /** Returns the selector for a filter; empty for none. */
    public static String selector(@Nullable SimpleString filter) {
        String text = filter == null ? "" : filter.toString();
        Matcher noLocal = NO_LOCAL_FILTER.matcher(text);
        if (!noLocal.matches()) {
            return text.isBlank() ? text : CoreFilter.toSelector(text);
        }
        return "(" + OTHER_ORIGIN + CoreProperties.origin(noLocal.group(2)) + "')"
                + (noLocal.group(1) == null ? "" : " AND (" + CoreFilter.toSelector(noLocal.group(1)) + ")");
    }

    public static @Nullable String filter(String selector) {
        Matcher noLocal = NO_LOCAL_SELECTOR.matcher(selector);
        String written = noLocal.matches()
                ? (noLocal.group(2) == null ? "" : noLocal.group(2) + " AND ") + CoreProperties.CONNECTION_ID + "<>'"
                        + noLocal.group(1) + "'"
                : selector;
        return written.isEmpty() ? null : SelectorTranslator.convertToActiveMQFilterString(written);
    }
}
