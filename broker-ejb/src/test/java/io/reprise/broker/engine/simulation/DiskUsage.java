package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.store.DiskBound;

/**
 * Checks that after 30 s of idleness the broker's rows hold at most twice the bytes that are still needed, plus a
 * constant.
 */
final class DiskUsage implements Invariant {
    static DiskBound measure(World world) {
        return DiskBound.of(world.deployment.store(), world.monitor().vpn().settings(), world.ledger.nowMillis());
    }

    @Override
    public void checkIdle(World world) {
        if (world.ledger.lastIdleStep != world.ledger.step() || world.ledger.reclaimBlockedMillis != 0) {
            return;
        }
        // A delayed message that fell due in that time was published only now, so the broker has not been idle.
        long nowMillis = world.ledger.nowMillis();
        if (world.ledger
                .published()
                .map(ConfirmedMessage::deliveryTimeMillis)
                .anyMatch(due -> due > nowMillis - 30_000 && due <= nowMillis)) {
            return;
        }
        DiskBound bytes = measure(world);
        Violation.check(
                bytes.storedBytes() <= 2 * bytes.neededBytes() + DiskBound.ALLOWANCE_BYTES, "disk bound", "%s", bytes);
    }
}
