package io.reprise.broker.engine.state;

import io.reprise.broker.engine.state.BacklogRoles.Role;
import java.util.List;
import java.util.function.Consumer;

/**
 * The set-aside messages that are live nevertheless, because a merging replay has passed them without making a copy [LOG.md L21].
 *
 * <p>For example, orders 1 to 5 wait, and the log begins with order 4. Orders 1 to 3 are merged. The copies of 4 and 5 stand for their
 * originals, which stay set aside and leave together with them.
 *
 * <p>Nothing here is stored: the range follows from the replay's scope and cursor. Used only by the committer thread.
 */
final class MergedMessages {
    private final Backlogs backlogs;
    private long afterMsgId;
    private long throughMsgId;
    private long count;

    MergedMessages(Backlogs backlogs) {
        this.backlogs = backlogs;
    }

    long count() {
        return count;
    }

    /** Returns whether a set-aside message with this id is merged, or would be. */
    boolean covers(long msgId) {
        return msgId > afterMsgId && msgId <= throughMsgId && !backlogs.isCopy(msgId);
    }

    void add(long messages) {
        count += messages;
    }

    /** Counts from the beginning. */
    void reset(EndpointReplay replay) {
        afterMsgId = replay.scope().discardThroughMsgId();
        throughMsgId = afterMsgId;
        count = 0;
        advance(replay);
    }

    /** Counts the messages that the replay has passed since the last call. */
    void advance(EndpointReplay replay) {
        long next = replay.mergedThroughMsgId();
        if (next <= throughMsgId) {
            return;
        }
        for (Backlog backlog : setAside()) {
            count += backlog.count(throughMsgId, next);
        }
        backlogs.getOrCreate(replay.generation())
                .forEachIn(throughMsgId + 1, next, (lane, msgId) -> count -= backlogs.isCopiedOriginal(msgId) ? 1 : 0);
        throughMsgId = next;
    }

    /** Returns the lowest id that is merged or has a copy. There must be one. */
    long firstMsgId() {
        return setAside().stream()
                .mapToLong(backlog -> backlog.higher(afterMsgId))
                .min()
                .orElseThrow();
    }

    /** Returns the highest id that is merged or has a copy. There must be one. */
    long lastMsgId() {
        return setAside().stream()
                .mapToLong(backlog -> backlog.floor(throughMsgId))
                .max()
                .orElseThrow();
    }

    /** Visits the lanes that may have merged messages. */
    void forEachLane(Consumer<Integer> visitor) {
        if (count > 0) {
            setAside().forEach(backlog -> backlog.forEachLane(visitor));
        }
    }

    /** Visits ascending ids from {@code from}. Returns false if the visitor stopped it by returning false. */
    boolean forEachInLane(int lane, long from, IdVisitor visitor) {
        boolean[] goOn = {true};
        for (Backlog backlog : count == 0 ? List.<Backlog>of() : setAside()) {
            backlog.forEachInLane(
                    lane,
                    Math.max(from, afterMsgId + 1),
                    msgId -> goOn[0] && msgId <= throughMsgId && (!covers(msgId) || (goOn[0] = visitor.visit(msgId))));
        }
        return goOn[0];
    }

    private List<Backlog> setAside() {
        return backlogs.roles().withRole(Role.SET_ASIDE).stream()
                .map(backlogs::getOrCreate)
                .toList();
    }
}
