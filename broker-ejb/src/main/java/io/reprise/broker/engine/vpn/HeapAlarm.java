package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.engine.room.BacklogMemory;
import io.reprise.broker.engine.room.Room;
import io.reprise.broker.model.spi.memory.SharedRoom;

/** Describes the alarm {@code heap-filling}, which each VPN with a large holder raises. */
final class HeapAlarm {
    private static final AlarmThreshold THRESHOLD = new AlarmThreshold(80, 75);
    private static final long MIB = 1 << 20;

    private HeapAlarm() {}

    /** Returns an empty text if there is no alarm. */
    static String describe(Room room, boolean wasRaised) {
        BacklogMemory memory = room.usage().memory();
        if (!THRESHOLD.isOver(memory.keptBytes(), memory.limitBytes(), wasRaised)) {
            return "";
        }
        return room.remedies()
                .forHeapAlarm()
                .map(advice -> "Stored messages take "
                        + AlarmThreshold.describeUsage(memory.keptBytes(), memory.limitBytes()) + " of heap"
                        + (memory.isFull() ? ", " + SharedRoom.ALARM_REFUSING : "") + ". " + advice + " "
                        + describeNeed(memory))
                .orElse("");
    }

    private static String describeNeed(BacklogMemory memory) {
        long limitMib = 2 * memory.keptBytes() / MIB + 1;
        return SharedRoom.ALARM_OF_SERVER + " at least -Xmx" + (BacklogMemory.heapFor(limitMib * MIB) / MIB + 1) + "m"
                + (memory.isConfigured() ? " and " + EngineKeys.BACKLOG_MEMORY.name() + "=" + limitMib : "");
    }
}
