package io.reprise.broker.web.management.message;

import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterGroup;
import java.util.List;
import java.util.function.Supplier;

/**
 * The dead letters that one line threw.
 *
 * @param all has an empty id if the VPN's owner cannot select them together, and no sample either for the messages of no listed line
 * @param texts reads the most frequent texts, and the number of others
 */
record DeadLetterLine(DeadLetterGroup all, Supplier<DeadLetterCounts> texts) {

    /** The lines of a queue. The numbers are those of {@link DeadLetterCounts}. */
    record Counts(List<DeadLetterLine> lines, long uncountedMessages, List<String> warnings) {}

    static DeadLetterLine withoutTexts(DeadLetterGroup all) {
        return new DeadLetterLine(all, () -> new DeadLetterCounts(List.of(), 0, 0));
    }
}
