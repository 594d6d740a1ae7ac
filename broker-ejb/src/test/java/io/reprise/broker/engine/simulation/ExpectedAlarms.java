package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;

/** Checks that the alarms which docs/guarantees.md names are active while their cause lasts, and only then. */
final class ExpectedAlarms implements Invariant {
    private static final int ALARM_STRIKES = 10;

    /** The alarm's minute, which begins when the background tasks first run. */
    private static final long LASTING_EXCESS_MILLIS = 90_000;

    static boolean isActive(World world, int node, AlarmCode code, String subject) {
        return world.deployment
                .broker(node)
                .shared(Alarms.class, Alarms::new)
                .isActive(code, Broker.DEFAULT_VPN, subject);
    }

    @Override
    public void checkIdle(World world) {
        Ledger ledger = world.ledger;
        for (EndpointLedger endpoint : ledger.endpoints()) {
            String label = EndpointConfig.label(endpoint.kind(), endpoint.name);
            boolean held = endpoint.copies.stream()
                    .anyMatch(copy -> copy.isListedAs(MessageState.HELD) && !copy.awaitsReplay());
            check(world, AlarmCode.MESSAGES_HELD, label, held, held);
            check(
                    world,
                    AlarmCode.CONSUMERS_LOST,
                    label,
                    endpoint.copies.stream().anyMatch(copy -> copy.minStrikes >= ALARM_STRIKES && !copy.awaitsReplay()),
                    endpoint.replay != null
                            || endpoint.copies.stream().anyMatch(copy -> copy.maxStrikes >= ALARM_STRIKES));
        }
        boolean blocked = ledger.reclaimBlockedMillis != 0;
        check(
                world,
                AlarmCode.STORAGE_NOT_RECLAIMED,
                "",
                blocked && ledger.nowMillis() - ledger.reclaimBlockedMillis >= LASTING_EXCESS_MILLIS,
                blocked);
        for (int node = 0; node < ThreeNodes.SIZE; node++) {
            Violation.check(
                    ledger.lostCommit || !isActive(world, node, AlarmCode.COMMITS_LOST, ""),
                    "false alarm",
                    "commits-lost on node %d",
                    node);
        }
    }

    private static void check(World world, AlarmCode code, String subject, boolean required, boolean allowed) {
        boolean active = isActive(world, world.deployment.ownerNode(), code, subject);
        Violation.check(active ? allowed : !required, "alarm " + code.slug(), "active=%s for '%s'", active, subject);
    }
}
