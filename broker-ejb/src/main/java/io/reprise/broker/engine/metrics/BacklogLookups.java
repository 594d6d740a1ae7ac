package io.reprise.broker.engine.metrics;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.error.BrokerException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The two facts about a backlog that may need the database: when its first message fell due, and how much of the log its replay has yet to
 * read. They are looked up in the background, and the previous result stands in until then. One instance serves one ownership epoch, and
 * has at most one entry of each kind for an endpoint with series. Called under the scrape lock.
 */
final class BacklogLookups {
    private static final double MILLIS_PER_SECOND = 1e3;

    private final Map<Long, MessageSlot> firstDue = new ConcurrentHashMap<>();
    private final Map<Long, Long> replayRemaining = new ConcurrentHashMap<>();
    private final BackgroundRefresh refresh = new BackgroundRefresh();

    void update(VpnEpoch epoch, List<EndpointSample> samples) {
        VpnCore core = epoch.core();
        firstDue.keySet().retainAll(ids(samples, sample -> sample.due().firstMsgId() != 0));
        replayRemaining.keySet().retainAll(ids(samples, BacklogLookups::isReplaying));
        List<Runnable> reads = new ArrayList<>();
        for (EndpointSample sample : samples) {
            long endpointId = sample.config().id();
            long msgId = sample.due().firstMsgId();
            if (isReplaying(sample)) {
                EndpointReplay replay = sample.stored().replay();
                reads.add(() -> replayRemaining.put(
                        endpointId, core.entries().logged().count(replay.cursorMsgId(), replay.throughMsgId())));
            } else if (msgId != 0 && !isKnown(endpointId, msgId)) {
                MessageSlot cached = core.reader().cachedSlot(msgId);
                if (cached == null) {
                    reads.add(() -> read(core, endpointId, msgId));
                } else {
                    firstDue.put(endpointId, cached);
                }
            }
        }
        if (!reads.isEmpty()) {
            refresh.run(() -> reads.forEach(BacklogLookups::attempt), epoch.background());
        }
    }

    private static Set<Long> ids(List<EndpointSample> samples, Predicate<EndpointSample> condition) {
        return samples.stream()
                .filter(condition)
                .map(sample -> sample.config().id())
                .collect(Collectors.toSet());
    }

    private static boolean isReplaying(EndpointSample sample) {
        return sample.stored().replay().state().holdsBack();
    }

    private boolean isKnown(long endpointId, long msgId) {
        MessageSlot known = firstDue.get(endpointId);
        return known != null && known.msgId() == msgId;
    }

    private void read(VpnCore core, long endpointId, long msgId) {
        MessageSlot slot = core.reader().slot(msgId);
        if (slot != null) {
            firstDue.put(endpointId, slot);
        }
    }

    private static void attempt(Runnable read) {
        try {
            read.run();
        } catch (BrokerException | StoreUnavailableException unreadable) {
            // Health checks and alarms report the cause, which must not hide the other endpoints.
        }
    }

    /** Returns NaN if it is not known yet. */
    double replayRemaining(EndpointSample sample) {
        if (!isReplaying(sample)) {
            return 0;
        }
        Long remaining = replayRemaining.get(sample.config().id());
        return remaining == null ? Double.NaN : remaining;
    }

    /** Returns NaN if it is not known yet. A replayed message has waited only since its replay began. */
    double ageSeconds(EndpointSample sample, long nowMillis) {
        EndpointReplay replay = sample.stored().replay();
        long sinceMillis = replay.state().isRunning() ? replay.startedMillis() : 0;
        if (!isReplaying(sample)) {
            MessageSlot first = firstDue.get(sample.config().id());
            if (first == null) {
                return sample.due().firstMsgId() == 0 ? 0 : Double.NaN;
            }
            long delayMillis = 1_000 * sample.config().settings().get(EndpointAttributes.DELIVERY_DELAY);
            long dueMillis = Math.max(first.spooledTimeMillis() + delayMillis, first.deliveryTimeMillis());
            // A message that is due before this time arrived under a shorter deliveryDelay, or was released early.
            sinceMillis = Math.max(sinceMillis, dueMillis > nowMillis ? first.spooledTimeMillis() : dueMillis);
        }
        return Math.max(0, nowMillis - sinceMillis) / MILLIS_PER_SECOND;
    }
}
