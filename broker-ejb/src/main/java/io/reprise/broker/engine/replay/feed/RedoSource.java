package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointReplay;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the batches of a replay that follows the order of consumption [LOG.md L45]. Its {@link ReplayFeeder} repeats these steps:
 *
 * <ol>
 *   <li>{@link #next} takes the next acknowledgements in their original order, and looks up their messages in the replay log.
 *   <li>The feeder stores that batch, which adds copies of the messages to the endpoint. They are hidden from consumers.
 *   <li>{@link #stored} tells the endpoint the order of the copies, so that it can deliver them.
 * </ol>
 *
 * <p>For example, a bean consumed messages 9, 4 and 7, and the endpoint has room for two. The first batch holds 4 and 9, because a backlog
 * is stored by id. Step 3 then puts 9 before 4. That order is kept only in memory, so after a restart the constructor supplies it again.
 *
 * <p>It runs ahead of the stored position, so it must be discarded if a batch is not stored. Blocks on the database. Not thread-safe.
 */
final class RedoSource {

    private static final int PAGE_MESSAGES = 1_000;

    private final LogReader log;
    private final EndpointRedo target;
    private final OrderedAcks acks;
    private final Function<List<MessageSlot>, List<MessageSlot>> selection;
    private final Deque<Candidate> page = new ArrayDeque<>();
    private final List<Consumption> batched = new ArrayList<>();
    private final int generation;

    /** @param slot null if the message's head is lost */
    private record Candidate(Consumption original, @Nullable MessageSlot slot) {}

    /** Continues at the replay's position, and gives its existing copies their order. */
    RedoSource(
            LogReader log,
            EndpointRedo target,
            EndpointReplay replay,
            OrderedAcks acks,
            Function<List<MessageSlot>, List<MessageSlot>> selection) {
        this.log = log;
        this.target = target;
        this.acks = acks;
        this.selection = selection;
        this.generation = replay.generation();
        long fedOrder = fedOrder(replay);
        while (acks.nextOrder() <= fedOrder) {
            target.setOrder(generation, acks.takeBefore(fedOrder + 1, PAGE_MESSAGES), 0);
        }
        stored(ReplayJoin.isPending(replay));
    }

    /** Returns the size of the next message, if it has been read; otherwise 0. */
    int nextBytes() {
        MessageSlot next = page.isEmpty() ? null : page.element().slot();
        return next == null ? 0 : next.sizeBytes();
    }

    /**
     * Returns the next batch. Its cursor stays below every id that is still to come, so that trimming fails the replay as it does any other.
     *
     * @param needsOne whether the first message may exceed {@code freeBytes}
     */
    ReplayBatch next(long endpointId, EndpointReplay replay, int maxMessages, long freeBytes, boolean needsOne) {
        if (page.isEmpty()) {
            readPage();
        }
        List<MessageSlot> messages = new ArrayList<>();
        List<Long> lost = new ArrayList<>();
        long leftBytes = needsOne ? Math.max(freeBytes, nextBytes()) : freeBytes;
        while (!page.isEmpty() && messages.size() < maxMessages && nextBytes() <= leftBytes) {
            leftBytes -= nextBytes();
            Candidate next = page.remove();
            batched.add(next.original());
            if (next.slot() == null) {
                lost.add(next.original().msgId());
            } else {
                messages.add(next.slot());
            }
        }
        messages.sort(Comparator.comparingLong(MessageSlot::msgId));
        long lowestMsgId = page.stream()
                .mapToLong(next -> next.original().msgId())
                .reduce(acks.lowestRemainingAbove(replay.fromMsgId()), Math::min);
        return new ReplayBatch(
                endpointId,
                generation,
                replay.cursorMsgId(),
                Math.min(replay.throughMsgId(), lowestMsgId - 1),
                messages,
                List.of(),
                new ReplayBatch.Redone(fedOrder(replay), nextOrder() - 1, lost));
    }

    /** Lets the copies of the last batch be delivered. */
    void stored(boolean wasLast) {
        target.setOrder(generation, batched, wasLast ? Long.MAX_VALUE : nextOrder() - 1);
        batched.clear();
    }

    private static long fedOrder(EndpointReplay replay) {
        return Objects.requireNonNull(replay.scope().redo()).fedOrder();
    }

    private long nextOrder() {
        return page.isEmpty() ? acks.nextOrder() : page.element().original().order();
    }

    private void readPage() {
        List<Consumption> originals = acks.takeBefore(Long.MAX_VALUE, PAGE_MESSAGES);
        Set<Long> lost = new HashSet<>();
        Map<Long, MessageSlot> logged =
                log.slots(originals.stream().map(Consumption::msgId).collect(Collectors.toSet()), lost::add);
        Map<Long, MessageSlot> selected = selection.apply(List.copyOf(new TreeMap<>(logged).values())).stream()
                .collect(Collectors.toMap(MessageSlot::msgId, slot -> slot));
        originals.stream()
                .filter(original -> selected.containsKey(original.msgId()) || lost.contains(original.msgId()))
                .forEach(original -> page.add(new Candidate(original, selected.get(original.msgId()))));
    }
}
