package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.engine.room.BacklogMemory;
import io.reprise.broker.engine.room.Room;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The alarm {@code heap-filling}, which each VPN with a large holder raises. */
final class HeapAlarm {
    private static final AlarmCode CODE = AlarmCode.HEAP_FILLING;
    private static final AlarmThreshold THRESHOLD = new AlarmThreshold(80, 75);
    private static final long MIB = 1 << 20;

    private HeapAlarm() {}

    static void update(Alarms alarms, String vpn, @Nullable Room room, Instant now) {
        if (room == null || !isOver(room.usage().memory(), alarms.isActive(CODE, vpn, ""))) {
            alarms.clear(CODE, vpn, "", now);
            return;
        }
        room.remedies()
                .forHeapAlarm()
                .ifPresentOrElse(
                        advice -> alarms.raise(CODE, vpn, "", detail(room, advice), teamDetail(room, advice), now),
                        () -> alarms.clear(CODE, vpn, "", now));
    }

    private static boolean isOver(BacklogMemory memory, boolean wasRaised) {
        return THRESHOLD.isOver(memory.keptBytes(), memory.limitBytes(), wasRaised);
    }

    private static String detail(Room room, String advice) {
        BacklogMemory memory = room.usage().memory();
        return "Stored messages take " + AlarmThreshold.describeUsage(memory.keptBytes(), memory.limitBytes())
                + " of heap" + consequence(memory) + room.remedies().nameLargerVpn() + advice + describeNeed(memory);
    }

    /** The server's total would give away what the other VPNs hold. */
    private static String teamDetail(Room room, String advice) {
        return "The server is short of heap for stored messages"
                + consequence(room.usage().memory()) + advice
                + "The server's administrator can see what else takes it.";
    }

    private static String consequence(BacklogMemory memory) {
        return memory.isFull() ? ", so sends to large holders are refused. " : ". ";
    }

    private static String describeNeed(BacklogMemory memory) {
        long limitMib = 2 * memory.keptBytes() / MIB + 1;
        return "Twice as many messages need at least -Xmx" + (BacklogMemory.heapFor(limitMib * MIB) / MIB + 1) + "m"
                + (memory.isConfigured() ? " and " + EngineKeys.BACKLOG_MEMORY.name() + "=" + limitMib : "");
    }
}
