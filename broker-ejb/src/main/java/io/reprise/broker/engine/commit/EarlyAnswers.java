package io.reprise.broker.engine.commit;

import java.util.OptionalLong;

/**
 * Orders the {@link Intake}'s lanes around non-persistent sends that were answered while they were still queued [LOG.md L5]. After such a
 * send, its caller may delete the queue, acknowledge a request or stop the broker. Settlements and configuration changes are normally served
 * first, so each operation notes how many early answers preceded it, and waits until the committer has taken those sends.
 *
 * <p>Thread-safe, except where noted. The intake holds this object's monitor while it queues an answered send, and while it closes.
 */
final class EarlyAnswers {
    private volatile long queuedSends;

    /** Used only by the committer. */
    private long takenSends;

    private long begunChanges;
    private long endedChanges;

    /** Notes the place of an operation that is about to be queued. */
    void arriving(Operation operation) {
        if (operation instanceof ConfigurationOperation
                || (operation instanceof CommitterTask task && task.reroutes())) {
            beginChange();
            operation.whenDecided(Runnable::run, outcome -> endChange());
        }
        operation.setEarlierAnswers(queuedSends);
    }

    private synchronized void beginChange() {
        begunChanges++;
    }

    private synchronized void endChange() {
        endedChanges++;
    }

    synchronized OptionalLong configurationVersion() {
        return begunChanges == endedChanges ? OptionalLong.of(begunChanges) : OptionalLong.empty();
    }

    synchronized boolean isCurrent(long configurationVersion) {
        return begunChanges == configurationVersion;
    }

    /** Counts an answered send, once it is in its lane. */
    synchronized void queued() {
        queuedSends = queuedSends + 1;
    }

    /** Called only by the committer, for each operation that leaves the lane of publishes. */
    void taken(Operation operation) {
        if (operation.isAnsweredEarly()) {
            takenSends++;
        }
    }

    /** Returns whether an operation of another lane would overtake no send that was answered before it. Called only by the committer. */
    boolean allow(Operation operation) {
        return operation.earlierAnswers() <= takenSends;
    }

    /** Called only by the committer. */
    boolean areAllTaken() {
        return takenSends >= queuedSends;
    }
}
