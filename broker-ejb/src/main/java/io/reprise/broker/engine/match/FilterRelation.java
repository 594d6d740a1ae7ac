package io.reprise.broker.engine.match;

import io.reprise.broker.engine.match.FilterLevel.Any;
import io.reprise.broker.engine.match.FilterLevel.Literal;
import io.reprise.broker.engine.match.FilterLevel.MultiLevel;
import io.reprise.broker.engine.match.FilterLevel.Prefix;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;

/** Compares the topics that two filters match, by pattern only and ignoring length limits. Stateless. */
public final class FilterRelation {
    private FilterRelation() {}

    /** Returns whether {@code whole} matches every topic that {@code part} matches. */
    public static boolean covers(TopicFilter whole, TopicFilter part) {
        List<FilterLevel> wide = FilterLevel.of(whole);
        List<FilterLevel> narrow = FilterLevel.of(part);
        if (excludesReservedPrefix(wide, narrow)) {
            return false;
        }
        for (int level = 0; level < wide.size(); level++) {
            if (level == narrow.size()) {
                return false;
            }
            if (wide.get(level) instanceof MultiLevel) {
                return true;
            }
            if (!covers(wide.get(level), narrow.get(level))) {
                return false;
            }
        }
        return wide.size() == narrow.size();
    }

    private static boolean covers(FilterLevel wide, FilterLevel narrow) {
        if (narrow instanceof MultiLevel) {
            return false;
        }
        if (wide instanceof Prefix prefix) {
            return narrow instanceof Literal literal && literal.text().startsWith(prefix.text())
                    || narrow instanceof Prefix longer && longer.text().startsWith(prefix.text());
        }
        return wide instanceof Any || wide.equals(narrow);
    }

    /** Returns whether at least one topic matches both filters. */
    public static boolean overlap(TopicFilter left, TopicFilter right) {
        List<FilterLevel> a = FilterLevel.of(left);
        List<FilterLevel> b = FilterLevel.of(right);
        if (excludesReservedPrefix(a, b) || excludesReservedPrefix(b, a)) {
            return false;
        }
        for (int level = 0; level < a.size() && level < b.size(); level++) {
            if (a.get(level) instanceof MultiLevel || b.get(level) instanceof MultiLevel) {
                return true;
            }
            if (!covers(a.get(level), b.get(level)) && !covers(b.get(level), a.get(level))) {
                return false;
            }
        }
        return a.size() == b.size();
    }

    /** Returns whether {@code wild}'s first wildcard cannot match the reserved prefix of {@code named}. */
    private static boolean excludesReservedPrefix(List<FilterLevel> wild, List<FilterLevel> named) {
        FilterLevel first = wild.get(0);
        FilterLevel other = named.get(0);
        String text =
                other instanceof Literal literal ? literal.text() : other instanceof Prefix prefix ? prefix.text() : "";
        boolean any = first instanceof Any || first instanceof MultiLevel;
        boolean wildcard = any || first instanceof Prefix;
        return wildcard && text.startsWith(TopicName.RESERVED_PREFIX) || any && text.startsWith("$");
    }
}
