package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.duty.Duty;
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
public final class AccessWatch implements Duty {
    private final Map<Revocable, Runnable> held = new ConcurrentHashMap<>();

    /**
     * Watches a flow or subscription until it ends.
     *
     * @param check throws {@code ACCESS_DENIED} or {@code VPN_DOWN} when the client has lost access
     */
    public void watch(Revocable revocable, Runnable check) {
        held.put(revocable, check);
    }

    @Override
    public void runOnce() {
        List<RuntimeException> faults = new ArrayList<>();
        held.forEach((revocable, check) -> {
            try {
                if (revocable.isOver() || isRevoked(revocable, check)) {
                    held.remove(revocable);
                }
            } catch (RuntimeException fault) {
                faults.add(fault);
            }
        });
        if (!faults.isEmpty()) {
            throw faults.get(0); // Thrown only after all other checks have run.
        }
    }

    private static boolean isRevoked(Revocable revocable, Runnable check) {
        try {
            check.run();
            return false;
        } catch (BrokerException e) {
            boolean isLost = e.code() == ErrorCode.ACCESS_DENIED || e.code() == ErrorCode.VPN_DOWN;
            if (isLost) {
                revocable.revoke(String.valueOf(e.getMessage()));
            }
            return isLost;
        }
    }
}
