package io.reprise.broker.engine.access;

/** A flow or subscription that is revoked when its client loses the permission. Thread-safe. */
public interface Revocable {
    /** Returns whether the resource has ended, and so no longer needs checking. */
    boolean hasEnded();

    /** Ends the resource because its client has lost the permission. */
    void revoke(String reason);
}
