package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.vpn.Broker;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks a broker's active and recently cleared alarms, and logs each change. There is one per broker: {@code
 * broker.shared(Alarms.class, Alarms::new)}. The state is kept only in this server's memory, and is guarded by this
 * object's monitor.
 */
public final class Alarms {
    private static final System.Logger LOG = SafeLogger.of(Alarms.class);
    private static final int MAX_CLEARED_ALARMS = 100;
    private static final String ASK_ADMINISTRATOR = "Ask the server's administrator for the cause.";

    private final Map<Key, AlarmView> active = new LinkedHashMap<>();
    private final Deque<AlarmView> recentlyCleared = new ArrayDeque<>();

    private record Key(AlarmCode code, String vpn, String subject) {}

    /** Raises an alarm. If it is already active, only its detail changes. */
    public synchronized void raise(AlarmCode code, String vpn, String subject, String detail, Instant now) {
        raise(code, vpn, subject, detail, mayNameOtherVpns(code, vpn) ? ASK_ADMINISTRATOR : detail, now);
    }

    /** The first VPN that meets a fault of the database supplies the text for all. The server's own tasks are listed with the default VPN's. */
    private static boolean mayNameOtherVpns(AlarmCode code, String vpn) {
        return code == AlarmCode.DATABASE_AWAY || (code == AlarmCode.TASK_FAILING && vpn.equals(Broker.DEFAULT_VPN));
    }

    /** Raises an alarm with its own {@link AlarmView#teamDetail}. */
    public synchronized void raise(
            AlarmCode code, String vpn, String subject, String detail, String teamDetail, Instant now) {
        Key key = new Key(code, vpn, subject);
        AlarmView previous = active.get(key);
        Instant since = previous == null ? now : previous.since();
        active.put(key, new AlarmView(code, vpn, subject, detail, teamDetail, since, Optional.empty()));
        if (previous == null) {
            LOG.log(System.Logger.Level.WARNING, "[alarm {0}] VPN ''{1}'' {2}: {3}", code.slug(), vpn, subject, detail);
        }
    }

    public synchronized void clear(AlarmCode code, String vpn, String subject, Instant now) {
        AlarmView previous = active.remove(new Key(code, vpn, subject));
        if (previous == null) {
            return;
        }
        if (recentlyCleared.size() == MAX_CLEARED_ALARMS) {
            recentlyCleared.removeFirst();
        }
        recentlyCleared.addLast(new AlarmView(
                code, vpn, subject, previous.detail(), previous.teamDetail(), previous.since(), Optional.of(now)));
        LOG.log(System.Logger.Level.INFO, "[alarm {0}] VPN ''{1}'' {2}: cleared", code.slug(), vpn, subject);
    }

    /** Raises an alarm for each object in {@code details}, and clears the VPN's other alarms of this code. */
    public synchronized void set(AlarmCode code, String vpn, Map<String, String> details, Instant now) {
        for (Key key : List.copyOf(active.keySet())) {
            if (key.code() == code && key.vpn().equals(vpn) && !details.containsKey(key.subject())) {
                clear(code, vpn, key.subject(), now);
            }
        }
        details.forEach((subject, detail) -> raise(code, vpn, subject, detail, now));
    }

    public synchronized boolean isActive(AlarmCode code, String vpn, String subject) {
        return active.containsKey(new Key(code, vpn, subject));
    }

    /** Returns a VPN's cleared alarms, oldest first, followed by its active ones. */
    public synchronized List<AlarmView> list(String vpn) {
        return list().stream().filter(alarm -> alarm.vpnName().equals(vpn)).toList();
    }

    /** Returns the alarms of all VPNs, in the same order. */
    public synchronized List<AlarmView> list() {
        List<AlarmView> all = new ArrayList<>(recentlyCleared);
        all.addAll(active.values());
        return all;
    }

    public synchronized long activeCount(AlarmCode code, String vpn) {
        return active.keySet().stream()
                .filter(key -> key.code() == code && key.vpn().equals(vpn))
                .count();
    }
}
