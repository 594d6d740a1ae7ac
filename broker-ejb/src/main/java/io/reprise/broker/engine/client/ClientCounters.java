package io.reprise.broker.engine.client;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ClientView;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counts one client's activity. Thread-safe and non-blocking, so the commit thread and lock holders may call it. */
public final class ClientCounters {
    /** The counters of all clients without a name. They are never displayed. */
    public static final ClientCounters ANONYMOUS = new ClientCounters("", InstantSource.system());

    private final String name;
    private final InstantSource clock;
    private final Instant firstSeen;
    private volatile String username = "";
    private final AtomicLong lastActiveMillis;
    private final AtomicInteger flows = new AtomicInteger();
    private final AtomicInteger subscriptions = new AtomicInteger();
    private final LongAdder published = new LongAdder();
    private final LongAdder duplicates = new LongAdder();
    private final LongAdder direct = new LongAdder();
    private final LongAdder promoted = new LongAdder();
    private final LongAdder promotionDiscards = new LongAdder();
    private final Map<ErrorCode, LongAdder> rejections = new ConcurrentHashMap<>();
    private final LongAdder presented = new LongAdder();
    private final LongAdder redelivered = new LongAdder();
    private final LongAdder acknowledged = new LongAdder();
    private final LongAdder live = new LongAdder();
    private final LongAdder demoted = new LongAdder();
    private final LongAdder directDiscards = new LongAdder();

    ClientCounters(String name, InstantSource clock) {
        this.name = name;
        this.clock = clock;
        this.firstSeen = clock.instant();
        this.lastActiveMillis = new AtomicLong(firstSeen.toEpochMilli());
    }

    /** Sets the username that the client reports. An empty name is ignored. */
    void username(String newUsername) {
        if (!newUsername.isEmpty()) {
            username = newUsername;
        }
    }

    /** Returns the name that the client reports, which is empty for {@link #ANONYMOUS}. */
    public String name() {
        return name;
    }

    public String username() {
        return username;
    }

    /** Counts stored messages and dropped duplicates. If the publisher does not wait for storage, accepted messages count as stored. */
    public void stored(int messages, int duplicateCount) {
        published.add(messages);
        if (duplicateCount > 0) {
            duplicates.add(duplicateCount);
        }
        touch();
    }

    public void rejected(ErrorCode reason, int messages) {
        rejections.computeIfAbsent(reason, key -> new LongAdder()).add(messages);
        touch();
    }

    public void directPublished() {
        direct.increment();
        touch();
    }

    /** Counts direct messages that were stored for endpoints. */
    public void promoted(int messages) {
        promoted.add(messages);
    }

    /** Counts a direct message that matched an endpoint but was not stored. */
    public void promotionDiscarded() {
        promotionDiscards.increment();
    }

    public void bound() {
        flows.incrementAndGet();
        touch();
    }

    public void unbound() {
        flows.decrementAndGet();
        touch();
    }

    public void presented(boolean isRedelivery) {
        presented.increment();
        if (isRedelivery) {
            redelivered.increment();
        }
    }

    public void acknowledged() {
        acknowledged.increment();
    }

    public void subscribed() {
        subscriptions.incrementAndGet();
        touch();
    }

    public void unsubscribed() {
        subscriptions.decrementAndGet();
        touch();
    }

    /** Counts a message delivered to a subscription without a queue. A guaranteed one is also counted as {@code demoted}. */
    public void deliveredLive(boolean guaranteed) {
        live.increment();
        if (guaranteed) {
            demoted.increment();
        }
    }

    /** Counts direct messages that were discarded from the client's own buffer. */
    public void directDiscarded(long messages) {
        directDiscards.add(messages);
    }

    private void touch() {
        lastActiveMillis.lazySet(clock.millis());
    }

    /** Returns whether the client has no flows and no live subscriptions (those without a queue). */
    boolean isIdle() {
        return flows.get() == 0 && subscriptions.get() == 0;
    }

    /** Returns when the client last published, bound, unbound, subscribed or unsubscribed, in epoch milliseconds. */
    long lastActiveMillis() {
        return lastActiveMillis.get();
    }

    ClientView view() {
        Map<ErrorCode, Long> reasons = new EnumMap<>(ErrorCode.class);
        rejections.forEach((reason, count) -> reasons.put(reason, count.sum()));
        return new ClientView(
                name,
                username,
                firstSeen,
                Instant.ofEpochMilli(lastActiveMillis.get()),
                flows.get(),
                subscriptions.get(),
                published.sum(),
                duplicates.sum(),
                Map.copyOf(reasons),
                direct.sum(),
                promoted.sum(),
                promotionDiscards.sum(),
                presented.sum(),
                redelivered.sum(),
                acknowledged.sum(),
                live.sum(),
                demoted.sum(),
                directDiscards.sum());
    }
}
