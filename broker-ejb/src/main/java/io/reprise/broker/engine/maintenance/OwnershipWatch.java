package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.VpnStore;

/**
 * Verifies that this broker still owns the VPN, also while nothing is published [LOG.md L10].
 *
 * @param onLost called when another owner has taken over, or the database has lost commits
 * @param onResumed called when delivery was paused and may continue
 */
public record OwnershipWatch(VpnStore store, Runnable onLost, Runnable onResumed) implements BackgroundTask {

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
