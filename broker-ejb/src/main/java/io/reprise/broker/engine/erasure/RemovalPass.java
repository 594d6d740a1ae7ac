package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.MessageSlot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** One pass over the messages of a job that endpoints may still hold. A failed step can be repeated. Not thread-safe. */
final class RemovalPass {
    private static final int BATCH = 1_000;

    private final ErasureContext context;
    private final VpnCore core;
    private final JobRecord job;
    private final Roaring64NavigableMap marked;
    private final long[] msgIds;
    private final List<String> waits = new ArrayList<>();
    /** The pass goes from the highest id down, because a dead letter or copy keeps its original. */
    private int remaining;

    /** @param marked the ids that earlier passes have marked as erased; this one adds to them */
    RemovalPass(ErasureContext context, JobRecord job, Roaring64NavigableMap marked) {
        this.context = context;
        this.core = context.core();
        this.job = job;
        this.marked = marked;
        this.msgIds = job.held.toArray();
        this.remaining = msgIds.length;
    }

    /** Removes the next batch. Returns false if there is none. */
    boolean removeNext() {
        if (remaining == 0) {
            return false;
        }
        long[] batch = Arrays.copyOfRange(msgIds, Math.max(0, remaining - BATCH), remaining);
        List<MessageSlot> slots = Arrays.stream(batch)
                .boxed()
                .flatMap(msgId -> Stream.ofNullable(core.reader().slot(msgId)))
                .toList();
        EraseOperation erase = new EraseOperation(
                context,
                slots,
                Arrays.stream(batch).filter(msgId -> !marked.contains(msgId)).toArray());
        core.offer(erase).await().orThrow();
        marked.add(batch);
        Set<Long> held = core.callOnCommitter(state -> slots.stream()
                .filter(new Holders(core, state)::isHeld)
                .map(MessageSlot::msgId)
                .collect(Collectors.toSet()));
        Arrays.stream(batch).filter(msgId -> !held.contains(msgId)).forEach(job.held::removeLong);
        waits.addAll(erase.waits());
        remaining -= batch.length;
        return true;
    }

    /** Returns what still holds or may publish one of the messages, after the last batch. */
    List<String> obstacles() {
        List<String> all = new ArrayList<>();
        if (!job.pending.isEmpty()) {
            core.callOnCommitter(state -> OpenTransactions.of(context, state))
                    .matches(job)
                    .forEach(match -> all.add(match.transaction() + ", which sends a matching message"));
        }
        all.addAll(waits);
        if (all.isEmpty() && !job.held.isEmpty()) {
            all.add("the remaining copies of message " + job.held.select(0));
        }
        return all;
    }
}
