package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Periodically rechecks the access rights of open flows and subscriptions, and revokes those that are no longer
 * allowed. A change to the access rules therefore takes effect within one interval of this task. Thread-safe.
 */
public final class AccessRevoker implements BackgroundTask {
    private final Map<Revocable, Runnable> checks = new ConcurrentHashMap<>();

    /**
     * Watches a flow or subscription until it ends.
     *
     * @param check throws {@code ACCESS_DENIED} or {@code VPN_DOWN} when the client has lost access
     */
    public void watch(Revocable revocable, Runnable check) {
        checks.put(revocable, check);
    }

    @Override
    public void runOnce() {
        List<RuntimeException> failures = new ArrayList<>();
        checks.forEach((revocable, check) -> {
            try {
                if (revocable.hasEnded() || isRevoked(revocable, check)) {
                    checks.remove(revocable);
                }
            } catch (RuntimeException failure) {
                failures.add(failure);
            }
        });
        if (!failures.isEmpty()) {
            throw failures.get(0); // Thrown only after all other checks have run.
        }
    }

    /** Runs a check, and revokes the flow or subscription if it fails. */
    public static boolean isRevoked(Revocable revocable, Runnable check) {
        try {
            check.run();
            return false;
        } catch (BrokerException e) {
            boolean accessLost = e.code() == ErrorCode.ACCESS_DENIED || e.code() == ErrorCode.VPN_DOWN;
            if (accessLost) {
                revocable.revoke(String.valueOf(e.getMessage()));
            }
            return accessLost;
        }
    }
}
