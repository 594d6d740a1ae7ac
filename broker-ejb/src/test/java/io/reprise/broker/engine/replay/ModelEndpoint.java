package io.reprise.broker.engine.replay;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A reference model of one endpoint and its replays, built on plain maps. {@link ReplayModelRun} compares the engine with it. A
 * replay sets the existing backlog aside, and delivers copies of the logged messages in its place.
 */
final class ModelEndpoint {
    final EndpointKind kind;
    final String name;
    final boolean exclusive;
    final boolean byPriority;
    final boolean lastValue;
    final int maxUnacked;
    /** Whether prefetch is disabled. */
    final boolean onDemand;

    long endpointId;
    final Set<String> filters = new LinkedHashSet<>();
    final TreeMap<Long, Item> live = new TreeMap<>();
    final TreeMap<Long, Item> setAside = new TreeMap<>();
    final TreeMap<Long, Item> postponed = new TreeMap<>();

    ReplayState state = ReplayState.NONE;
    Set<String> replayFilters = Set.of();
    long fromMsgId;
    long cursorMsgId;
    long throughMsgId;
    long starts;
    long successes;
    long failures;
    long fedCount;

    ModelEndpoint(
            EndpointKind kind,
            String name,
            boolean exclusive,
            boolean byPriority,
            boolean lastValue,
            int maxUnacked,
            boolean onDemand) {
        this.kind = kind;
        this.name = name;
        this.exclusive = exclusive;
        this.byPriority = byPriority;
        this.lastValue = lastValue;
        this.maxUnacked = maxUnacked;
        this.onDemand = onDemand;
    }

    /** A message in the replay log. */
    record Logged(
            long msgId, String topic, String text, int priority, long ttlMillis, long spooledMillis, int sizeBytes) {}

    /** A message on an endpoint. */
    static final class Item {
        final Logged message;
        final boolean copy;
        /** The expiration time, or 0 if the message never expires. */
        final long expirationMillis;

        /** The lower and upper bounds of the number of counted attempts. */
        int minAttempts;

        int maxAttempts;
        /** The number of the attempt in progress, or 0 if there is none. */
        int presentedAttempt;

        @Nullable
        ModelDelivery claim;

        @Nullable
        BranchId branch;

        Item(Logged message, boolean copy, long expirationMillis) {
            this.message = message;
            this.copy = copy;
            this.expirationMillis = expirationMillis;
        }

        boolean isExpired(long nowMillis) {
            return expirationMillis != 0 && expirationMillis <= nowMillis;
        }

        boolean isFree(long nowMillis) {
            return claim == null && branch == null && !isExpired(nowMillis);
        }

        /** Marks the current delivery, if any, as settled without its consumer. */
        void revokeDelivery() {
            if (claim != null) {
                claim.settled = true;
                claim = null;
            }
        }

        /** Sets the exact number of counted attempts, and ends the attempt in progress. */
        void setAttempts(int attempts) {
            minAttempts = attempts;
            maxAttempts = attempts;
            presentedAttempt = 0;
        }

        @Override
        public String toString() {
            return message.text() + "#" + message.msgId() + (copy ? "copy" : "") + "(" + minAttempts + "-" + maxAttempts
                    + "/"
                    + presentedAttempt
                    + (claim == null ? "" : " in hand") + (branch == null ? "" : " in doubt")
                    + (expirationMillis == 0 ? "" : " until " + expirationMillis) + ")";
        }
    }

    /** A delivery that a consumer has received. */
    static final class ModelDelivery {
        final Delivery delivery;
        final ConsumerSession session;
        final Object flow;
        final ModelEndpoint endpoint;
        final Item item;
        /** Whether the message was removed without this consumer settling it. */
        boolean settled;

        ModelDelivery(Delivery delivery, ConsumerSession session, Object flow, ModelEndpoint endpoint, Item item) {
            this.delivery = delivery;
            this.session = session;
            this.flow = flow;
            this.endpoint = endpoint;
            this.item = item;
        }

        /** Returns whether this delivery is still valid. The start or end of a replay voids it. */
        boolean isCurrent() {
            return item.claim == this;
        }

        @Override
        public String toString() {
            return item + " of " + endpoint.name + (isCurrent() ? "" : settled ? " settled" : " orphaned");
        }
    }

    /** Deliveries in prepared transactions whose sessions are open. */
    final List<ModelDelivery> prepared = new ArrayList<>();

    /** Returns whether another flow has an unfinished delivery. A consumer of an exclusive endpoint waits for that. */
    boolean isRunningElsewhere(Object flow) {
        return live.values().stream().anyMatch(item -> item.claim != null && item.claim.flow != flow)
                || prepared.stream().anyMatch(claim -> claim.flow != flow && has(claim.item));
    }

    boolean inOrder() {
        return exclusive || onDemand;
    }

    boolean accepts(String topic) {
        return topic.equals("#P2P/QUE/" + name) || matches(filters, topic);
    }

    private boolean replays(String topic) {
        return topic.equals("#P2P/QUE/" + name) || matches(replayFilters, topic);
    }

    private static boolean matches(Set<String> filters, String topic) {
        return filters.stream()
                .anyMatch(filter -> filter.endsWith("/>")
                        ? topic.startsWith(filter.substring(0, filter.length() - 1))
                        : filter.startsWith("*/")
                                ? topic.indexOf('/') > 0 && topic.endsWith(filter.substring(1))
                                : topic.equals(filter));
    }

    /** Returns the logged messages that a replay of the given range delivers. */
    List<Logged> range(List<Logged> log, long from, long through) {
        return log.stream()
                .filter(each -> each.msgId() > from && each.msgId() <= through && replays(each.topic()))
                .toList();
    }

    private Comparator<Item> order() {
        Comparator<Item> byId = Comparator.comparingLong(item -> item.message.msgId());
        return byPriority
                ? Comparator.<Item>comparingInt(item -> -item.message.priority())
                        .thenComparing(byId)
                : byId;
    }

    boolean precedes(Item item, Item other) {
        return order().compare(item, other) < 0;
    }

    /** Returns the deliverable messages in delivery order. */
    List<Item> deliverable(long nowMillis) {
        return live.values().stream()
                .filter(item -> item.isFree(nowMillis))
                .sorted(order())
                .toList();
    }

    long copies() {
        return live.values().stream().filter(item -> item.copy).count();
    }

    // ---- state transitions ----

    void enqueue(Logged message, long expirationMillis) {
        TreeMap<Long, Item> to = state.holdsBack() ? postponed : live;
        if (lastValue) {
            to.values().forEach(Item::revokeDelivery);
            to.clear();
        }
        to.put(message.msgId(), new Item(message, false, expirationMillis));
    }

    void start(long from, long through) {
        if (state.isRunning()) {
            fail();
        }
        live.values().forEach(item -> item.claim = null);
        prepared.clear();
        setAside.putAll(live);
        live.clear();
        state = ReplayState.INITIALIZING;
        replayFilters = Set.copyOf(filters);
        fromMsgId = from;
        cursorMsgId = from;
        throughMsgId = through;
        starts++;
        fedCount = 0;
    }

    /** Adds the copies that the engine has fed from the log, up to {@code cursor}. */
    void advanceCursor(long cursor, List<Logged> log, long nowMillis) {
        for (Logged message : range(log, cursorMsgId, cursor)) {
            if (lastValue) {
                live.values().forEach(Item::revokeDelivery);
                live.clear();
            }
            long expirationMillis = message.ttlMillis() == 0 ? 0 : nowMillis + message.ttlMillis();
            live.put(message.msgId(), new Item(message, true, expirationMillis));
            fedCount++;
        }
        if (cursor > cursorMsgId) {
            state = ReplayState.ACTIVE;
        }
        cursorMsgId = cursor;
    }

    void join() {
        if (lastValue && !postponed.isEmpty()) {
            live.values().forEach(Item::revokeDelivery);
            live.clear();
        }
        live.putAll(postponed);
        postponed.clear();
        state = ReplayState.PENDING_COMPLETE;
    }

    void completeIfDone() {
        if (state == ReplayState.PENDING_COMPLETE && copies() == 0) {
            setAside.clear();
            state = ReplayState.COMPLETE;
            successes++;
        }
    }

    void fail() {
        live.values().forEach(item -> item.claim = null);
        prepared.clear();
        live.values().removeIf(item -> item.copy);
        live.putAll(setAside);
        live.putAll(postponed);
        setAside.clear();
        postponed.clear();
        while (lastValue && live.size() > 1) {
            live.pollFirstEntry();
        }
        state = ReplayState.FAILED;
        failures++;
    }

    /** Returns whether the item is in the backlog or set aside, so that settling it has an effect. */
    boolean has(Item item) {
        long msgId = item.message.msgId();
        return live.get(msgId) == item || setAside.get(msgId) == item;
    }

    /** Removes the item permanently. Removing a replayed copy also removes its set-aside original. */
    void remove(Item item) {
        item.revokeDelivery();
        if (live.remove(item.message.msgId(), item) && item.copy) {
            setAside.remove(item.message.msgId());
        }
        setAside.remove(item.message.msgId(), item);
    }

    /**
     * Applies a crash of the broker. {@code marked} says whether the attempts in progress are known to be recorded in the
     * database.
     */
    void crash(boolean marked) {
        for (Map<Long, Item> items : List.of(live, setAside, postponed)) {
            for (Item item : items.values()) {
                item.claim = null;
                if (item.branch == null && item.presentedAttempt > 0) {
                    item.minAttempts = marked ? Math.max(item.minAttempts, item.presentedAttempt) : item.minAttempts;
                    item.maxAttempts = Math.max(item.maxAttempts, item.presentedAttempt);
                    item.presentedAttempt = 0;
                }
            }
        }
    }

    List<Item> all() {
        List<Item> all = new ArrayList<>(live.values());
        all.addAll(setAside.values());
        all.addAll(postponed.values());
        return all;
    }

    @Override
    public String toString() {
        return name + " " + state + " [" + fromMsgId + "-" + cursorMsgId + "-" + throughMsgId + "] live "
                + live.values() + " aside " + setAside.values() + " held " + postponed.values();
    }
}
