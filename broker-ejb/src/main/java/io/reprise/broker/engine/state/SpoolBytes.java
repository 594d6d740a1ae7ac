package io.reprise.broker.engine.state;

import io.reprise.broker.engine.state.BacklogRoles.Role;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/**
 * An endpoint's usage in bytes, by {@link BacklogRoles.Role}. The steps of a replay move whole sums between roles. Used
 * only by the committer thread.
 */
final class SpoolBytes {
    private long live;
    /** The part of {@link #live}, the bytes being delivered, that a replay's copies use. */
    private long replayed;

    private long setAside;
    private long postponed;

    long live() {
        return live;
    }

    long postponed() {
        return postponed;
    }

    /** Returns the bytes of a role. A replay's copies are counted apart from the other live messages. */
    long bytesOf(Role role, boolean copies) {
        return switch (role) {
            case LIVE -> copies ? replayed : live - replayed;
            case SET_ASIDE -> setAside;
            case POSTPONED -> postponed;
        };
    }

    /** Adds a signed number of bytes to a role. */
    void add(Role role, boolean copies, long bytes) {
        switch (role) {
            case LIVE -> live += bytes;
            case SET_ASIDE -> setAside += bytes;
            case POSTPONED -> postponed += bytes;
        }
        replayed += copies ? bytes : 0;
    }

    /** Starts a replay, which suspends (sets aside) the backlog that was being delivered. */
    void start() {
        setAside = live;
        live = 0;
        replayed = 0;
        postponed = 0;
    }

    /** Counts the messages that waited for the replay (postponed) as being delivered. */
    void join() {
        live += postponed;
        postponed = 0;
    }

    /** Makes the set-aside bytes live. Returns the change in the VPN's spool usage. */
    long restore() {
        long change = setAside;
        live += change;
        setAside = 0;
        return change;
    }

    /** Drops the replay's copies and the set-aside bytes. Returns the change in the VPN's spool usage. */
    long complete() {
        long change = -replayed;
        live += change;
        clearReplay();
        return change;
    }

    /** Drops the copies and makes all other bytes live. Returns the change in the VPN's spool usage. */
    long fail() {
        long change = setAside - replayed;
        live += change + postponed;
        clearReplay();
        return change;
    }

    private void clearReplay() {
        replayed = 0;
        setAside = 0;
        postponed = 0;
    }

    void load(long loadedLive) {
        live = loadedLive;
    }

    /** Loads all sums except {@link #live}, which has its own column in the checkpoint row. */
    void load(WireReader in) {
        replayed = in.readVarLong();
        setAside = in.readVarLong();
        postponed = in.readVarLong();
    }

    void serialize(WireWriter out) {
        out.writeVarLong(replayed).writeVarLong(setAside).writeVarLong(postponed);
    }
}
