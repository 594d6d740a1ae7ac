package io.reprise.broker.model.topic;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A pattern that matches topics level by level. {@code *} matches exactly one level, and {@code abc*} a level that
 * starts with {@code abc}. A last level of {@code >} matches one or more levels. In any other position these characters
 * are literals. A wildcard in the first level never matches a topic that starts with {@code #P2P}. A first level that
 * is only {@code *} or {@code >} does not match topics that start with {@code $}.
 *
 * <p>On endpoints and replay logs, a leading {@code !} marks an exception, which excludes topics; see {@link
 * FilterSet}. For direct subscribers {@code !} is a literal. Immutable. Filters are equal if their text and exception
 * flag are equal.
 */
public final class TopicFilter implements Comparable<TopicFilter> {
    /** Includes the no-break and zero-width spaces that come with text copied from a document. */
    private static final Pattern OUTER_SPACE = Pattern.compile("^[\\h\\v\\u200b\\ufeff]+|[\\h\\v\\u200b\\ufeff]+\\z");

    private final String text;
    private final boolean exception;

    private TopicFilter(String text, boolean exception) {
        this.text = text;
        this.exception = exception;
        TopicText.requireValid("filter", pattern());
    }

    /**
     * Parses a filter for an endpoint or replay log, where a leading {@code !} marks an exception.
     *
     * @throws io.reprise.broker.model.error.BrokerException INVALID_TOPIC if the pattern is not valid topic text
     */
    public static TopicFilter of(String text) {
        return new TopicFilter(text, text.startsWith("!"));
    }

    /** Parses a filter for a direct subscriber, where {@code !} is a literal. */
    public static TopicFilter ofDirectSubscriber(String text) {
        return new TopicFilter(text, false);
    }

    /** Returns the original text, including the {@code !} of an exception. */
    public String text() {
        return text;
    }

    public boolean isException() {
        return exception;
    }

    /** Returns the text without the {@code !} of an exception. */
    public String pattern() {
        return exception ? text.substring(1) : text;
    }

    /**
     * Returns whether the pattern matches the topic; for an exception, that means the topic is excluded. This simple
     * implementation suits a few filters, and is the reference that the engine's trie is tested against.
     */
    public boolean matches(TopicName topic) {
        String[] filterLevels = pattern().split("/", -1);
        String[] topicLevels = topic.text().split("/", -1);
        return mayMatchFirstLevel(filterLevels, topic.text()) && levelsMatch(filterLevels, topicLevels);
    }

    /** Returns the filter without white space at its start and end; empty if it has none there, or consists of nothing else. */
    public Optional<TopicFilter> stripped() {
        String pattern = OUTER_SPACE.matcher(pattern()).replaceAll("");
        if (pattern.equals(pattern()) || pattern.isEmpty() || pattern.equals("!")) {
            return Optional.empty();
        }
        return Optional.of(exception ? new TopicFilter("!" + pattern, true) : of(pattern));
    }

    /** Returns why the filter is probably a mistake. It is valid all the same, because a topic may contain spaces, {@code #} and {@code +}. */
    public Optional<String> warning() {
        return stripped()
                .map(intended -> "The filter '" + text
                        + "' begins or ends with white space, which a topic must have too. Did you mean '" + intended
                        + "'?")
                .or(this::foreignWildcards);
    }

    private Optional<String> foreignWildcards() {
        String intended = text.replaceAll("(?<=^|^!|/)\\+(?=/|$)", "*").replaceFirst("(?<=^|^!|/)#$", ">");
        String warning = "In the filter '" + text + "', # and + are ordinary characters, not wildcards.";
        if (!intended.equals(text)) {
            return Optional.of(warning + " Did you mean '" + intended + "'?");
        }
        return Optional.of(warning + " Use * and >, between slashes.")
                .filter(unused -> text.endsWith(".#") || text.contains("/#/"));
    }

    private static boolean mayMatchFirstLevel(String[] filterLevels, String topic) {
        String first = filterLevels[0];
        boolean matchesAnyLevel = first.equals("*") || (first.equals(">") && filterLevels.length == 1);
        boolean wildcard = matchesAnyLevel || first.endsWith("*");
        return !(wildcard && topic.startsWith(TopicName.RESERVED_PREFIX))
                && !(matchesAnyLevel && topic.startsWith("$"));
    }

    private static boolean levelsMatch(String[] filterLevels, String[] topicLevels) {
        int last = filterLevels.length - 1;
        boolean multiLevel = filterLevels[last].equals(">");
        if (multiLevel ? topicLevels.length <= last : topicLevels.length != filterLevels.length) {
            return false;
        }
        for (int level = 0; level < (multiLevel ? last : filterLevels.length); level++) {
            if (!levelMatches(filterLevels[level], topicLevels[level])) {
                return false;
            }
        }
        return true;
    }

    private static boolean levelMatches(String filterLevel, String topicLevel) {
        if (filterLevel.endsWith("*")) {
            return topicLevel.startsWith(filterLevel.substring(0, filterLevel.length() - 1));
        }
        return filterLevel.equals(topicLevel);
    }

    /** Orders filters by text, as in listings. */
    @Override
    public int compareTo(TopicFilter other) {
        int byText = text.compareTo(other.text);
        return byText != 0 ? byText : Boolean.compare(exception, other.exception);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TopicFilter that && text.equals(that.text) && exception == that.exception;
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(text);
    }

    @Override
    public String toString() {
        return text;
    }
}
