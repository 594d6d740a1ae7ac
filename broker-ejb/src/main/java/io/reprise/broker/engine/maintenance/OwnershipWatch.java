package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.VpnStore;

/** Verifies that this broker still owns the VPN, also while nothing is published [LOG.md L10]. */
public final class OwnershipWatch implements BackgroundTask {
    private final VpnStore store;
    private final Runnable onLost;
    private final Runnable onResumed;

    /**
     * @param onLost called when another owner has taken over, or the database has lost commits
     * @param onResumed called when delivery was paused and may continue
     */
    public OwnershipWatch(VpnStore store, Runnable onLost, Runnable onResumed) {
        this.store = store;
        this.onLost = onLost;
        this.onResumed = onResumed;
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
            onLost.run();
        } else if (store.status().endPause()) {
            onResumed.run();
        }
    }
}
