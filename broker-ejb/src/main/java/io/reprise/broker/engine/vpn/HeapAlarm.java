package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.engine.room.BacklogMemory;
import io.reprise.broker.engine.room.VpnUsage;

/** Describes the alarm {@code heap-filling}, which each VPN with a large holder raises. */
final class HeapAlarm {
    private static final AlarmThreshold THRESHOLD = new AlarmThreshold(80, 75);
    private static final long MIB = 1 << 20;

    private HeapAlarm() {}

    /** Returns an empty text if there is no alarm. */
    static String describe(VpnUsage usage, boolean wasRaised) {
        BacklogMemory memory = usage.memory();
        if (!THRESHOLD.isOver(memory.usedBytes(), memory.limitBytes(), wasRaised)) {
            return "";
        }
        return usage.largestOnHeap()
                .filter(holder -> memory.isLarge(holder.bytes()))
                .map(holder -> "Stored messages take "
                        + AlarmThreshold.describeUsage(memory.usedBytes(), memory.limitBytes()) + " of heap"
                        + (memory.isFull() ? ", so sends to large holders are refused" : "") + ". In this VPN, "
                        + holder.label() + " takes the most, " + holder.bytes() + " B. " + describeNeed(memory))
                .orElse("");
    }

    private static String describeNeed(BacklogMemory memory) {
        long limitMib = 2 * memory.usedBytes() / MIB + 1;
        return "Twice as many messages need -Xmx" + (BacklogMemory.heapFor(limitMib * MIB) / MIB + 1) + "m"
                + (memory.isConfigured() ? " and " + EngineKeys.BACKLOG_MEMORY.name() + "=" + limitMib : "");
    }
}
