package io.reprise.broker.model.search;

/**
 * How far a {@link MessageSearch} got.
 *
 * @param lastMsgId the last message examined, from which the next page continues
 * @param atEnd whether no message is left to examine
 * @param timedOut whether the time limit ended the page, which may then be short or empty
 */
public record SearchProgress(long lastMsgId, boolean atEnd, boolean timedOut) {}
