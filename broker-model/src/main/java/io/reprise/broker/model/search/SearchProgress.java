package io.reprise.broker.model.search;

/**
 * How far a {@link MessageSearch} got.
 *
 * @param lastMsgId the last message examined, from which the next page continues
 * @param atEnd whether no message is left to examine
 * @param timedOut whether the time limit ended the page, which may then be short or empty
 * @param nearMiss a sentence about the first message that only the type of a property kept from matching; or empty
 */
public record SearchProgress(long lastMsgId, boolean atEnd, boolean timedOut, String nearMiss) {
    /** Progress without a near miss. */
    public SearchProgress(long lastMsgId, boolean atEnd, boolean timedOut) {
        this(lastMsgId, atEnd, timedOut, "");
    }
}
