package io.reprise.broker.engine.room;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;

/**
 * The heap that stored things take, in the state and in delivery together. {@code HeapCostsTest} compares these sizes with the real heap, and
 * docs/sizing.md lists them. Used only by the committer thread.
 */
public final class HeapCosts {
    /** HotSpot sets this property only if it compresses pointers. Without that, lanes and subjects are larger. The packed tables hold few pointers. */
    private static final boolean COMPRESSED_POINTERS = System.getProperty("java.vm.compressedOopsMode") != null;

    private static final int MESSAGE_BYTES = 4;

    /** An expired message gets a row of its own while its dead message queue refuses it. */
    private static final int EXPIRY_BYTES = 6;

    /** Ids that are spread over many lanes compress badly. */
    private static final int SPREAD_BYTES = 6;

    private static final int LANE_BYTES = COMPRESSED_POINTERS ? 1_000 : 1_300;
    private static final int NOTE_BYTES = 24;
    private static final int GROUP_BYTES = 24;
    private static final int KEY_BYTES = 32;
    private static final int ENTRY_BYTES = 16;
    private static final int LISTED_ENTRY_BYTES = 48;
    private static final int SUBJECT_BYTES = COMPRESSED_POINTERS ? 470 : 610;
    private static final int BYTES_PER_SUBJECT_CHARACTER = 2;

    /** One waiting message in this many entries keeps the index of them all from being paged out. */
    private static final int MAX_ENTRIES_PER_MESSAGE = 16;

    static final int DEAD_LETTER_BYTES = MESSAGE_BYTES + NOTE_BYTES;

    private HeapCosts() {}

    static long ofEndpoint(EndpointState endpoint, long messages, VpnState state) {
        long lanes = endpoint.laterLaneCount();
        return messages * (lanes == 0 ? MESSAGE_BYTES : MESSAGE_BYTES + SPREAD_BYTES)
                + lanes * LANE_BYTES
                + endpoint.expiringCount() * EXPIRY_BYTES
                + endpoint.noteCount() * NOTE_BYTES
                + state.keys().groupedCount(endpoint) * GROUP_BYTES
                + state.keys().replaceableCount(endpoint) * KEY_BYTES;
    }

    /** Returns the most that a dead letter takes on a queue. */
    static int ofDeadLetter(EndpointConfig queue) {
        return DEAD_LETTER_BYTES + (queue.ordersGroups() ? GROUP_BYTES : 0);
    }

    /** Returns the part of the log's index that this many waiting messages can account for. The rest is about to be freed or paged out. */
    static long ofIndex(VpnState state, long messages) {
        return Math.min(state.paging().residentEntries(), messages * MAX_ENTRIES_PER_MESSAGE) * ENTRY_BYTES
                + Math.min(state.paging().listedEntries(), messages) * LISTED_ENTRY_BYTES;
    }

    /** Returns the heap of the keys that belong to no endpoint. */
    static long ofVpnKeys(VpnState state) {
        return ((long) state.keys().duplicateIdCount() + state.keys().loggedScheduleCount()) * KEY_BYTES;
    }

    /** @param nameLength the average length of the subjects' names */
    public static long ofSubjects(long subjects, long nameLength, long delayedMessages) {
        return subjects * (SUBJECT_BYTES + nameLength * BYTES_PER_SUBJECT_CHARACTER) + delayedMessages * NOTE_BYTES;
    }
}
