package io.reprise.broker.engine.duty;

import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.VpnStore;

/** Verifies that this broker still owns the VPN, also while nothing is published [LOG.md L10]. */
public final class OwnershipWatch implements Duty {
    private final VpnStore store;
    private final Runnable lost;
    private final Runnable resumed;

    /**
     * @param onLost called when another owner has taken over, or the database has lost commits
     * @param onResumed called when delivery was paused and may continue
     */
    public OwnershipWatch(VpnStore store, Runnable lost, Runnable resumed) {
        this.store = store;
        this.lost = lost;
        this.resumed = resumed;
    }

    @Override
    public void runOnce() {
        boolean owned;
        try {
            owned = store.verifyOwnership();
        } catch (FencedException e) {
            owned = false;
        }
        if (!owned) {
            lost.run();
        } else if (store.status().endPause()) {
            resumed.run();
        }
    }
}
