package io.reprise.broker.model.management;

/** The result of a {@link MessageAction} on several messages, by {@link ActionOutcome}. */
public record ActionCounts(long done, long pending) {}
