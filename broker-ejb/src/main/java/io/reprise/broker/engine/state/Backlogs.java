package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.LaneVisitor;
import io.reprise.broker.engine.state.BacklogRoles.Role;
import io.reprise.broker.engine.state.CheckpointKey.DroppedBacklogKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The backlogs of one endpoint, by number, with their {@link BacklogRoles}. A backlog without a role has been dropped,
 * although its checkpoint rows may still exist. Used only by the committer thread.
 */
final class Backlogs {
    private final long endpointId;
    private final TreeMap<Integer, Backlog> backlogs = new TreeMap<>();
    private final BacklogRoles roles = new BacklogRoles();
    private final MergedMessages merged = new MergedMessages(this);
    private final RowMarker dirty;
    private long copiedOriginals;

    Backlogs(long endpointId, RowMarker dirty) {
        this.endpointId = endpointId;
        this.dirty = dirty;
    }

    BacklogRoles roles() {
        return roles;
    }

    MergedMessages merged() {
        return merged;
    }

    /** Returns the role of a message in this backlog, which differs from the backlog's if the message is merged. */
    @Nullable
    Role roleOf(int number, long msgId) {
        Role role = roles.roleOf(number);
        return role == Role.SET_ASIDE && merged.covers(msgId) ? Role.LIVE : role;
    }

    Backlog getOrCreate(int number) {
        return backlogs.computeIfAbsent(number, key -> new Backlog(endpointId, key, dirty));
    }

    /** Returns the backlog with this number, or null if it has no role. */
    @Nullable
    Backlog existing(int number) {
        return roles.roleOf(number) == null ? null : getOrCreate(number);
    }

    /** Returns the backlog with this number if it has a role and contains the message, otherwise null. */
    @Nullable
    Backlog holding(int number, long msgId) {
        Backlog backlog = existing(number);
        return backlog != null && backlog.contains(msgId) ? backlog : null;
    }

    Collection<Backlog> all() {
        return backlogs.values();
    }

    boolean remove(int number, long msgId, long commitNo) {
        Backlog backlog = existing(number);
        boolean wasCopied = copiedOriginals > 0 && isCopiedOriginal(msgId);
        boolean removed = backlog != null && backlog.remove(msgId, commitNo);
        copiedOriginals -= removed && wasCopied ? 1 : 0;
        if (removed && (wasCopied || roles.roleOf(number) == Role.SET_ASIDE) && merged.covers(msgId)) {
            // Without its copy, an original is merged until its own removal, which is in the same entry.
            merged.add(number == roles.replayed() ? 1 : -1);
        }
        return removed;
    }

    /** Adds a replay's copy, and returns the number of messages added. */
    long addCopy(Backlog copies, int lane, long msgId, long commitNo) {
        long added = copies.add(lane, msgId, commitNo);
        copiedOriginals += isCopiedOriginal(msgId) ? added : 0;
        return added;
    }

    /** Returns the number of set-aside messages whose copy is on the endpoint too. */
    long copiedOriginals() {
        return copiedOriginals;
    }

    void recountCopiedOriginals() {
        copiedOriginals = 0;
        forEach(roles.replayed(), (lane, msgId) -> copiedOriginals += isCopiedOriginal(msgId) ? 1 : 0);
    }

    boolean isCopiedOriginal(long msgId) {
        return contains(Role.SET_ASIDE, roles.backlogFor(msgId), msgId) && isCopy(msgId);
    }

    Backlog drop(int number) {
        Backlog removed = backlogs.remove(number);
        dirty.mark(new DroppedBacklogKey(endpointId, number));
        return removed == null ? new Backlog(endpointId, number, dirty) : removed;
    }

    /** Drops the backlogs that have no role. */
    void dropUnknown() {
        for (int number : List.copyOf(backlogs.keySet())) {
            if (roles.roleOf(number) == null) {
                drop(number);
            }
        }
    }

    long messages(Role role) {
        long sum = 0;
        for (int number : roles.withRole(role)) {
            sum += getOrCreate(number).messages();
        }
        return switch (role) {
            case LIVE -> sum + merged.count();
            case SET_ASIDE -> sum - merged.count();
            case POSTPONED -> sum;
        };
    }

    /** Returns the number of copies from a running replay. */
    long replayedMessages() {
        return roles.replayed() == 0 ? 0 : getOrCreate(roles.replayed()).messages();
    }

    boolean isCopy(long msgId) {
        return roles.replayed() != 0 && getOrCreate(roles.replayed()).contains(msgId);
    }

    /** Returns the number of the backlog that holds, or would hold, the message. */
    int generationOf(long msgId) {
        return isCopy(msgId) ? roles.replayed() : roles.backlogFor(msgId);
    }

    /** Returns a message's delivery state from the backlog that holds, or would hold, it. */
    Note note(long msgId) {
        return note(generationOf(msgId), msgId);
    }

    Note note(int number, long msgId) {
        Backlog backlog = backlogs.get(number);
        return backlog == null ? Note.NONE : backlog.notes().get(msgId);
    }

    boolean isLive(long msgId) {
        for (int number : roles.withRole(Role.LIVE)) {
            if (getOrCreate(number).contains(msgId)) {
                return true;
            }
        }
        return merged.count() > 0 && contains(Role.LIVE, roles.backlogFor(msgId), msgId);
    }

    boolean contains(Role role, int number, long msgId) {
        return roleOf(number, msgId) == role && getOrCreate(number).contains(msgId);
    }

    /** Returns whether any backlog contains the message, whatever its role. */
    boolean containsInAny(long msgId) {
        for (Backlog backlog : backlogs.values()) {
            if (roles.roleOf(backlog.number) != null && backlog.contains(msgId)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the lowest id in the backlogs with this role, or 0 if they are empty. */
    long firstMsgId(Role role) {
        long first = role == Role.LIVE && merged.count() > 0 ? merged.firstMsgId() : 0;
        for (int number : roles.withRole(role)) {
            long lowest = getOrCreate(number).firstMsgId();
            first = first == 0 ? lowest : lowest == 0 ? first : Math.min(first, lowest);
        }
        return first;
    }

    /** Returns the highest id in the backlogs being delivered (live), or 0 if there is none. */
    long lastMsgId() {
        long last = merged.count() > 0 ? merged.lastMsgId() : 0;
        for (int number : roles.withRole(Role.LIVE)) {
            last = Math.max(last, getOrCreate(number).lastMsgId());
        }
        return last;
    }

    /** Returns whether live messages from before the running replay can lie among its copies. */
    private boolean isInterleaved() {
        return merged.count() > 0 || roles.hasKeptBacklog();
    }

    void forEachLive(LaneVisitor visitor) {
        if (!isInterleaved()) {
            roles.withRole(Role.LIVE).forEach(number -> getOrCreate(number).forEach(visitor));
            return;
        }
        for (int lane : laneNumbers()) {
            forEachInLane(lane, 0, msgId -> {
                visitor.visit(lane, msgId);
                return true;
            });
        }
    }

    void forEach(int number, LaneVisitor visitor) {
        Backlog backlog = backlogs.get(number);
        if (backlog != null) {
            backlog.forEach(visitor);
        }
    }

    /** Visits a {@link Lane}'s live ids in ascending order, starting at {@code from}, until the visitor returns false. */
    void forEachInLane(int lane, long from, IdVisitor visitor) {
        if (!isInterleaved()) {
            forEachInLane(roles.withRole(Role.LIVE), lane, from, visitor);
            return;
        }
        Backlog copies = getOrCreate(roles.replayed());
        long[] next = {from};
        IdVisitor afterLowerCopies = msgId -> {
            boolean[] goOn = {true};
            copies.forEachInLane(lane, next[0], copy -> copy < msgId && (goOn[0] = visitor.visit(copy)));
            next[0] = msgId;
            return goOn[0] && visitor.visit(msgId);
        };
        List<Integer> live = published().stream()
                .filter(number -> roles.roleOf(number) == Role.LIVE)
                .toList();
        if (merged.forEachInLane(lane, from, afterLowerCopies) && forEachInLane(live, lane, from, afterLowerCopies)) {
            copies.forEachInLane(lane, next[0], visitor);
        }
    }

    private boolean forEachInLane(List<Integer> numbers, int lane, long from, IdVisitor visitor) {
        for (int number : numbers) {
            if (!getOrCreate(number).forEachInLane(lane, from, visitor)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the numbers of the lanes that have live messages. */
    int[] laneNumbers() {
        TreeSet<Integer> numbers = new TreeSet<>();
        roles.withRole(Role.LIVE).forEach(number -> getOrCreate(number).forEachLane(numbers::add));
        merged.forEachLane(numbers::add);
        return numbers.stream().mapToInt(Integer::intValue).toArray();
    }

    void forEachPresented(PresentedVisitor visitor) {
        backlogs.forEach((number, backlog) -> {
            if (roles.roleOf(number) != null) {
                backlog.notes().forEach((msgId, note) -> {
                    if (note.presented() > 0) {
                        visitor.visit(number, msgId, note.presented());
                    }
                });
            }
        });
    }

    /** Returns the numbers of all backlogs except that of a replay's copies, ordered by role. */
    List<Integer> published() {
        List<Integer> result = new ArrayList<>(2);
        for (Role role : Role.values()) {
            roles.withRole(role).stream()
                    .filter(number -> number != roles.replayed())
                    .forEach(result::add);
        }
        return result;
    }
}
