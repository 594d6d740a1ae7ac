package io.reprise.broker.model.spi;

import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import java.util.Optional;

/**
 * Asks {@link MessagesSpi#countDeadLetters} for the {@linkplain DeadLetterGroup#lineIdOf lines} that threw, or for the
 * {@linkplain DeadLetterGroup#patternIdOf texts} of one line.
 *
 * <p>It travels as a filter whose source no endpoint can have, so links need no new format. An owner of release 1.4 or 1.5 finds no such
 * source, and answers with no group.
 *
 * @param source the name of the endpoint on which the messages failed; empty for any
 * @param lineId the line whose texts to count; empty to count the lines
 */
public record LineQuery(String source, String lineId) {
    public static final int MAX_LINES = 1_000;
    public static final int MAX_TEXTS = 5;

    private static final String PREFIX = "\0lines\0";

    public DeadLetterFilter asFilter() {
        return new DeadLetterFilter(PREFIX + source, lineId);
    }

    /** Returns empty for an ordinary filter. */
    public static Optional<LineQuery> in(DeadLetterFilter filter) {
        return filter.source().startsWith(PREFIX)
                ? Optional.of(new LineQuery(filter.source().substring(PREFIX.length()), filter.groupId()))
                : Optional.empty();
    }
}
