package io.reprise.broker.engine.live;

import io.reprise.broker.engine.deliver.MessageReader;
import io.reprise.broker.engine.live.Beginning.Chosen;
import io.reprise.broker.engine.live.Beginning.Kept;
import io.reprise.broker.engine.live.Beginning.Snapshot;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.LiveEvent.Received;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns a stream's buffered items into events for its subscriber, and reads any content that is not in memory. Safe to
 * call from any thread. May block on the database.
 */
final class LiveReading {
    private static final System.Logger LOG = SafeLogger.of(LiveReading.class);

    private final LiveParts parts;
    private final LiveCounters counters;
    private final Supplier<LiveLimits> limits;

    LiveReading(LiveParts parts, LiveCounters counters, Supplier<LiveLimits> limits) {
        this.parts = parts;
        this.counters = counters;
        this.limits = limits;
    }

    @Nullable
    Received read(Chosen chosen, Predicate<String> laterFollows) {
        if (chosen instanceof Kept kept) {
            return received(kept);
        }
        Snapshot snapshot = (Snapshot) chosen;
        try {
            LiveMessage message = message(snapshot);
            if (message != null && !isDeliverable(message)) {
                return null;
            }
            if (message != null) {
                counters.snapshotsServed.increment();
                return received(LiveMessageType.SNAPSHOT, message, 0, OptionalLong.empty());
            }
        } catch (MalformedWireException | BrokerException e) {
            LOG.log(System.Logger.Level.ERROR, "the snapshot of '" + snapshot.subject().topic + "' is damaged", e);
            return null;
        } catch (RuntimeException e) {
            throw new BrokenStreamException("a snapshot can't be read: " + e.getMessage(), e);
        }
        if (!laterFollows.test(snapshot.subject().topic) && !isExpired(snapshot)) {
            throw new BrokenStreamException(
                    "the snapshot of '" + snapshot.subject().topic + "' was replaced before it was read", null);
        }
        return null;
    }

    /**
     * Returns a snapshot's message, or null if it has expired or was replaced and deleted.
     *
     * @throws RuntimeException if it cannot be read or is corrupt
     */
    @Nullable
    LiveMessage message(Snapshot snapshot) {
        Content inMemory = snapshot.inMemory();
        Content content = inMemory == null ? stored(snapshot) : inMemory;
        Message message = content == null || isExpired(snapshot) ? null : content.message(parts.reader());
        return content == null || message == null ? null : content.asLive(message, snapshot.head());
    }

    private @Nullable Content stored(Snapshot snapshot) {
        MessageReader reader = parts.reader();
        return Content.of(snapshot.single() ? reader.readSingle(snapshot.msgId()) : reader.read(snapshot.msgId()));
    }

    private boolean isExpired(Snapshot snapshot) {
        long nowMillis = parts.clock().millis();
        return limits.get().isSnapshotExpired(snapshot.takenInMillis(), nowMillis)
                || Expiry.hasPassed(snapshot.expirationMillis(), nowMillis);
    }

    /**
     * Returns whether a message is due and has not expired. This checks the content, because entry heads written by
     * older releases may lack these times.
     */
    boolean isDeliverable(LiveMessage live) {
        long nowMillis = parts.clock().millis();
        return live.message().deliveryTimeMillis() <= nowMillis
                && !Expiry.hasPassed(live.expirationMillis(), nowMillis);
    }

    boolean isExpired(Update update) {
        long expirationMillis = update.content().expirationMillis();
        return expirationMillis != 0
                && Expiry.hasPassed(expirationMillis, parts.clock().millis());
    }

    private @Nullable Received received(Kept kept) {
        LiveMessage message;
        try {
            Content content = Content.of(parts.reader().read(kept.msgId()));
            Message read = content == null ? null : content.message(parts.reader());
            message = content == null || read == null ? null : content.asLive(read, kept.head());
        } catch (RuntimeException e) {
            throw new BrokenStreamException("message " + kept.msgId() + " can't be read: " + e.getMessage(), e);
        }
        if (message == null) {
            throw new BrokenStreamException(
                    "message " + kept.msgId() + " was evicted from the history before it was read", null);
        }
        if (Expiry.hasPassed(message.expirationMillis(), parts.clock().millis())) {
            return null;
        }
        counters.historyHits.increment();
        boolean isRecovered = kept.type() == LiveMessageType.RECOVERED;
        return received(kept.type(), message, 0, isRecovered ? OptionalLong.of(kept.msgId()) : OptionalLong.empty());
    }

    Received read(Update update, long discardedBefore) {
        Message message;
        try {
            message = update.content().message(parts.reader());
        } catch (RuntimeException e) {
            throw new BrokenStreamException(
                    "message " + update.content().msgId() + " can't be read: " + e.getMessage(), e);
        }
        if (message == null) {
            throw new BrokenStreamException(
                    "message " + update.content().msgId() + " was deleted before it was read", null);
        }
        return received(
                LiveMessageType.UPDATE,
                update.content().asLive(message, update.head()),
                discardedBefore,
                OptionalLong.of(update.covers()));
    }

    private Received received(LiveMessageType type, LiveMessage message, long discardedBefore, OptionalLong covers) {
        counters.delivered.add(parts.clock().millis(), message.message().sizeBytes());
        return new Received(type, message, discardedBefore, covers);
    }
}
