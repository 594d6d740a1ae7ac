package io.reprise.broker.engine.state;

import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the role of each of an endpoint's backlogs. A published message belongs to the backlog whose id range contains
 * it, so applying a commit again during recovery selects the same backlog. A replay's copies have a backlog of their
 * own. Live backlogs (those being delivered) with higher numbers hold higher ids, except that the ids of a
 * {@linkplain #hasKeptBacklog kept backlog} can lie among those of the copies. Used only by the committer thread.
 */
final class BacklogRoles {
    /** The ordinals are stored. */
    enum Role {
        /** Its messages are delivered. */
        LIVE,
        /**
         * It was live when a replay started. It becomes live again unless the replay replaces the backlog and completes
         * [LOG.md L21]. Some of its messages may be live earlier; see {@link MergedMessages}.
         */
        SET_ASIDE,
        /** It holds new messages until the replay reaches the end of its range. */
        POSTPONED
    }

    private static final int FIRST = 1;
    private static final int DROPPED = 0;

    private final TreeMap<Integer, Role> roles = new TreeMap<>(Map.of(FIRST, Role.LIVE));
    /** Maps the first id of each range to the backlog that receives it, or to {@link #DROPPED}. */
    private final TreeMap<Long, Integer> receiving = new TreeMap<>(Map.of(0L, FIRST));

    private int replayed;
    private int last = FIRST;

    @Nullable
    Role roleOf(int number) {
        return roles.get(number);
    }

    /** Returns the backlog to which a message with this id is published, or 0 if that backlog was dropped. */
    int backlogFor(long msgId) {
        Map.Entry<Long, Integer> from = receiving.floorEntry(msgId);
        return from == null ? 0 : from.getValue();
    }

    /** Returns the backlog with the running replay's copies, or 0 if no replay is running. */
    int replayed() {
        return replayed;
    }

    int last() {
        return last;
    }

    List<Integer> withRole(Role role) {
        List<Integer> result = new ArrayList<>(2);
        roles.forEach((number, actual) -> {
            if (actual == role) {
                result.add(number);
            }
        });
        return result;
    }

    /** Returns a role's backlogs of published messages by the first id of their range, in ascending order. */
    Map<Long, Integer> ranges(Role role) {
        Map<Long, Integer> result = new TreeMap<>();
        receiving.forEach((from, number) -> {
            if (roles.get(number) == role) {
                result.put(from, number);
            }
        });
        return result;
    }

    /** Starts a replay, and drops the empty live backlogs in {@code emptied}. */
    void start(int replayedNumber, int postponed, long postponedFromMsgId, List<Integer> emptied) {
        emptied.forEach(this::drop);
        roles.replaceAll((number, role) -> Role.SET_ASIDE);
        roles.put(replayedNumber, Role.LIVE);
        roles.put(postponed, Role.POSTPONED);
        receiving.put(postponedFromMsgId, postponed);
        replayed = replayedNumber;
        last = postponed;
    }

    /** Makes the set-aside backlogs live beside the copies. */
    void restore() {
        roles.replaceAll((number, role) -> role == Role.SET_ASIDE ? Role.LIVE : role);
    }

    /** Returns whether a backlog from before the running replay is live. */
    boolean hasKeptBacklog() {
        return replayed != 0 && roles.headMap(replayed).containsValue(Role.LIVE);
    }

    /** Makes the postponed backlog live. */
    void join() {
        roles.replaceAll((number, role) -> role == Role.POSTPONED ? Role.LIVE : role);
    }

    /** Makes the set-aside and postponed backlogs live. Returns the dropped backlog of copies. */
    int fail() {
        int dropped = replayed;
        drop(dropped);
        roles.replaceAll((number, role) -> Role.LIVE);
        replayed = 0;
        return dropped;
    }

    /** Completes the replay, and returns the numbers of the dropped backlogs. */
    List<Integer> complete() {
        List<Integer> dropped = withRole(Role.SET_ASIDE);
        dropped.add(replayed);
        dropped.forEach(this::drop);
        replayed = 0;
        return dropped;
    }

    /** Keeps the id range, so that applying a commit again cannot assign its messages to another backlog. */
    private void drop(int number) {
        roles.remove(number);
        receiving.replaceAll((from, receiver) -> receiver == number ? DROPPED : receiver);
        Integer previous = null;
        for (Iterator<Integer> receivers = receiving.values().iterator(); receivers.hasNext(); ) {
            Integer receiver = receivers.next();
            if (receiver == DROPPED && previous != null && previous == DROPPED) {
                receivers.remove();
            }
            previous = receiver;
        }
    }

    void serialize(WireWriter out) {
        out.writeVarInt(replayed).writeVarInt(last).writeVarInt(roles.size());
        roles.forEach((number, role) -> out.writeVarInt(number).writeByte(role.ordinal()));
        out.writeVarInt(receiving.size());
        receiving.forEach((from, number) -> out.writeVarLong(from).writeVarInt(number));
    }

    /** Reads the output of {@link #serialize}, or throws a {@link MalformedWireException}. */
    void load(WireReader in) {
        roles.clear();
        receiving.clear();
        replayed = in.readVarInt();
        last = in.readVarInt();
        int count = in.readCount();
        for (int i = 0; i < count; i++) {
            int number = in.readVarInt();
            int role = in.readByte();
            if (role >= Role.values().length) {
                throw new MalformedWireException("role " + role + " of backlog " + number + ", allowed 0-2");
            }
            roles.put(number, Role.values()[role]);
        }
        int ranges = in.readCount();
        for (int i = 0; i < ranges; i++) {
            receiving.put(in.readVarLong(), in.readVarInt());
        }
    }
}
