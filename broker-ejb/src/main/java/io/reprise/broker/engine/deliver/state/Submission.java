package io.reprise.broker.engine.deliver.state;

/** When a transaction got its first message and began to commit, by {@link System#nanoTime}. */
public record Submission(long presentedNanos, long submittedNanos, int messages) {}
