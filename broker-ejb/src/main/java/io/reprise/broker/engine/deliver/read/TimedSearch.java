package io.reprise.broker.engine.deliver.read;

import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.search.SearchProgress;
import io.reprise.broker.model.spi.ArrivedMessage;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Runs one page of a search of an endpoint or the replay log. It holds one message's content at a time. Not thread-safe. */
public final class TimedSearch {

    private static final int BATCH_SIZE = 500;

    private final MessageSearch search;
    private final @Nullable Selector selector;
    private final MessageReader reader;
    private final InstantSource clock;
    private String nearMiss = "";

    /** Lists the next messages. Fewer than {@code limit} mean the end. */
    public interface Batches<T> {
        List<T> read(long fromMsgId, int limit);
    }

    /** @throws BrokerException {@code INVALID_SELECTOR} */
    public TimedSearch(MessageSearch search, MessageReader reader, InstantSource clock) {
        this.search = search;
        this.selector = search.selector().isBlank() ? null : Selector.compile(search.selector());
        this.reader = reader;
        this.clock = clock;
    }

    /** Adds the matching messages to {@code found}, until the page is full or the time is up. */
    public <T> SearchProgress run(Batches<T> batches, ToLongFunction<T> msgId, Predicate<T> matches, List<T> found) {
        long deadlineMillis = clock.millis() + search.timeLimit().toMillis();
        int batchSize = selector == null ? Math.min(BATCH_SIZE, search.limit() + 1) : BATCH_SIZE;
        long last = search.fromMsgId();
        while (true) {
            List<T> batch = batches.read(last, batchSize);
            for (T message : batch) {
                boolean isFull = found.size() == search.limit();
                if (isFull || (last != search.fromMsgId() && clock.millis() >= deadlineMillis)) {
                    return new SearchProgress(last, false, !isFull, nearMiss);
                }
                if (matches.test(message)) {
                    found.add(message);
                }
                last = msgId.applyAsLong(message);
            }
            if (batch.size() < batchSize) {
                return new SearchProgress(last, true, false, nearMiss);
            }
        }
    }

    /** A message that is damaged, or has just been removed, matches no selector. */
    public boolean matches(long msgId, int attempts, @Nullable DeadLetter deadLetter) {
        if (selector == null) {
            return true;
        }
        try {
            StoredContent stored = msgId < search.fromMsgId() ? reader.readBackward(msgId) : reader.read(msgId);
            if (stored == null) {
                return false;
            }
            ArrivedMessage message = stored.forSelector();
            boolean matches = selector.matches(message, attempts + 1, deadLetter);
            if (!matches && nearMiss.isEmpty()) {
                nearMiss = selector.nearMiss(msgId, message, attempts + 1, deadLetter);
            }
            return matches;
        } catch (MalformedWireException damaged) {
            return false;
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.CORRUPT_BODY) {
                return false;
            }
            throw e;
        }
    }
}
