package io.reprise.broker.engine.live;

import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.live.Selected.HistoryMessage;
import io.reprise.broker.engine.live.Selected.Snapshot;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.LiveEvent.Received;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns a {@link PolledStream}'s buffered items into events for its subscriber, and reads any content that is not in
 * memory. Safe to call from any thread. May block on the database.
 *
 * @param relocate receives the messages of a log entry in which a snapshot has moved
 */
record LiveEventReader(
        LiveContext context, LiveCounters counters, Supplier<LiveLimits> limits, Consumer<List<MessageSlot>> relocate) {
    private static final System.Logger LOG = SafeLogger.of(LiveEventReader.class);

    /**
     * Returns null if the snapshot must be skipped.
     *
     * @param upcoming the snapshots that the subscriber will read next, which are fetched with the same statement
     * @throws BrokenStreamException if it is unavailable
     */
    @Nullable
    Received read(Snapshot snapshot, Supplier<List<Snapshot>> upcoming) {
        try {
            LiveMessage message = readSnapshot(snapshot, upcoming);
            if (message != null && !isDeliverable(message)) {
                return null;
            }
            if (message != null) {
                counters.snapshotsServed.increment();
                return toEvent(LiveMessageType.SNAPSHOT, message, 0, OptionalLong.empty());
            }
        } catch (MalformedWireException | BrokerException e) {
            LOG.log(System.Logger.Level.ERROR, "the snapshot of '" + snapshot.subject().topic + "' is damaged", e);
            return null;
        } catch (RuntimeException e) {
            throw new BrokenStreamException("a snapshot can't be read: " + e.getMessage(), e);
        }
        if (!isExpired(snapshot)) {
            throw new BrokenStreamException(
                    "the snapshot of '" + snapshot.subject().topic + "' was replaced before it was read", null);
        }
        return null;
    }

    /** Like the method above. The message's own position is its head, because later guaranteed messages have yet to be delivered. */
    @Nullable
    Received read(DirectRange.Found found, Supplier<List<Snapshot>> upcoming, LongSupplier discardedBefore) {
        Received snapshot = read(found.snapshot(), upcoming);
        if (snapshot == null) {
            return null;
        }
        LiveMessage read = snapshot.message();
        LiveMessage message =
                new LiveMessage(read.message(), false, read.position(), read.position(), read.publishedMillis());
        long discarded = found.type() == LiveMessageType.UPDATE ? discardedBefore.getAsLong() : 0;
        return new Received(
                found.type(), message, discarded, OptionalLong.of(found.point().msgId()));
    }

    /** Returns a retained message; null if it has expired or is deleted. Throws if it is unreadable. */
    @Nullable
    LiveMessage readSnapshot(Snapshot snapshot, Supplier<List<Snapshot>> upcoming) {
        Content inMemory = snapshot.inMemory();
        Content content = inMemory == null ? readStored(snapshot, upcoming) : inMemory;
        Message message = content == null || isExpired(snapshot) ? null : content.message(context.reader());
        return content == null || message == null ? null : content.toLiveMessage(message, snapshot.head());
    }

    private @Nullable Content readStored(Snapshot snapshot, Supplier<List<Snapshot>> upcoming) {
        MessageReader reader = context.reader();
        StoredSnapshot stored = snapshot.stored();
        byte[] located = stored == null
                ? null
                : reader.scattered().readAt(stored.msgId(), stored.body(), () -> locations(upcoming.get()));
        if (stored != null && located != null) {
            return Content.of(snapshot, stored, located);
        }
        StoredContent found = reader.readSingle(snapshot.msgId());
        if (stored != null && found != null && !stored.equals(StoredSnapshot.of(found.slot()))) {
            relocate.accept(reader.slotsBeside(snapshot.msgId()));
        }
        return Content.of(found);
    }

    private static Map<Long, BodyLocation> locations(List<Snapshot> snapshots) {
        Map<Long, BodyLocation> locations = new LinkedHashMap<>();
        for (Snapshot snapshot : snapshots) {
            StoredSnapshot stored = snapshot.stored();
            if (stored != null && snapshot.inMemory() == null) {
                locations.put(stored.msgId(), stored.body());
            }
        }
        return locations;
    }

    private boolean isExpired(Snapshot snapshot) {
        long nowMillis = context.clock().millis();
        return limits.get().isSnapshotExpired(snapshot.receivedMillis(), nowMillis)
                || Expiry.hasPassed(snapshot.expirationMillis(), nowMillis);
    }

    /**
     * Returns whether a message is due and has not expired. This checks the content, because metadata written by
     * earlier versions may lack these times.
     */
    boolean isDeliverable(LiveMessage live) {
        long nowMillis = context.clock().millis();
        return live.message().deliveryTimeMillis() <= nowMillis
                && !Expiry.hasPassed(live.expirationMillis(), nowMillis);
    }

    boolean isExpired(Update update) {
        long expirationMillis = update.content().expirationMillis();
        return expirationMillis != 0
                && Expiry.hasPassed(expirationMillis, context.clock().millis());
    }

    /** Returns null if the message must be skipped, and throws {@link BrokenStreamException} if it is unavailable. */
    @Nullable
    Received read(HistoryMessage historyMessage, LongSupplier discardedBefore) {
        boolean isUpdate = historyMessage.type() == LiveMessageType.UPDATE;
        LiveMessage message;
        try {
            Content content = Content.of(context.reader().read(historyMessage.msgId()));
            if (content == null && isErased(historyMessage.msgId())) {
                return null;
            }
            Message decoded = content == null ? null : content.message(context.reader());
            message = content == null || decoded == null
                    ? null
                    : content.toLiveMessage(decoded, isUpdate ? content.position() : historyMessage.head());
        } catch (RuntimeException e) {
            throw new BrokenStreamException(
                    "message " + historyMessage.msgId() + " can't be read: " + e.getMessage(), e);
        }
        if (message == null) {
            throw new BrokenStreamException(
                    "message " + historyMessage.msgId() + " was evicted from the history before it was read", null);
        }
        if (Expiry.hasPassed(message.expirationMillis(), context.clock().millis())) {
            return null;
        }
        counters.historyHits.increment();
        boolean hasPosition = historyMessage.type() != LiveMessageType.HISTORICAL;
        return toEvent(
                historyMessage.type(),
                message,
                isUpdate ? discardedBefore.getAsLong() : 0,
                hasPosition ? OptionalLong.of(historyMessage.msgId()) : OptionalLong.empty());
    }

    private boolean isErased(long msgId) {
        MessageSlot slot = context.reader().slot(msgId);
        return slot != null && slot.isErased();
    }

    Received read(Update update, long discardedBefore) {
        Message message;
        try {
            message = update.content().message(context.reader());
        } catch (RuntimeException e) {
            throw new BrokenStreamException(
                    "message " + update.content().msgId() + " can't be read: " + e.getMessage(), e);
        }
        if (message == null) {
            throw new BrokenStreamException(
                    "message " + update.content().msgId() + " was deleted before it was read", null);
        }
        return toEvent(
                LiveMessageType.UPDATE,
                update.content().toLiveMessage(message, update.head()),
                discardedBefore,
                OptionalLong.of(update.throughMsgId()));
    }

    private Received toEvent(
            LiveMessageType type, LiveMessage message, long discardedBefore, OptionalLong throughMsgId) {
        counters.delivered.add(context.clock().millis(), message.message().sizeBytes());
        return new Received(type, message, discardedBefore, throughMsgId);
    }
}
