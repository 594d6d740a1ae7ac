package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;

/** Keeps an alarm for each of the latest sessions that this node has ended because they missed a message. Thread-safe. */
final class EndAlarms {
    private static final int MAX_ALARMS = 100;
    private static final Duration MAX_AGE = Duration.ofHours(24);

    private final Alarms alarms;
    private final InstantSource clock;

    /** The oldest comes first. */
    private final Map<SessionId, Instant> raised = new LinkedHashMap<>();

    EndAlarms(Alarms alarms, InstantSource clock) {
        this.alarms = alarms;
        this.clock = clock;
    }

    synchronized void raise(SessionId id, String reason) {
        clear(id);
        raised.put(id, clock.instant());
        alarms.raise(AlarmCode.MQTT_SESSION_ENDED, id.vpn(), id.clientId(), reason, clock.instant());
        clearOld();
    }

    synchronized void clearOld() {
        Instant limit = clock.instant().minus(MAX_AGE);
        while (!raised.isEmpty()) {
            Map.Entry<SessionId, Instant> oldest = raised.entrySet().iterator().next();
            if (raised.size() <= MAX_ALARMS && oldest.getValue().isAfter(limit)) {
                return;
            }
            clear(oldest.getKey());
        }
    }

    private void clear(SessionId id) {
        raised.remove(id);
        alarms.clear(AlarmCode.MQTT_SESSION_ENDED, id.vpn(), id.clientId(), clock.instant());
    }
}
