package io.reprise.broker.engine.cluster;

import java.util.Set;

/** Membership and messaging between the nodes of a cluster. Thread-safe. */
public interface Transport extends AutoCloseable {
    /** Receives events on the transport's threads, and never blocks them. */
    interface Listener {
        /**
         * Reports the current members, including this one.
         *
         * @param merged whether separated groups have joined again, so that frames may have been lost
         */
        void viewChanged(Set<String> members, boolean merged);

        /** Delivers the frames of one sender in order, one at a time. The listener keeps the array. */
        void received(String sender, byte[] frame);
    }

    /** Joins the cluster and reports the first view. If that fails, throws the reason and may be called again. */
    void start(NodeIdentity identity, Listener listener);

    /** Returns this member's address, which differs at every start. Valid after {@link #start}. */
    String address();

    /**
     * Sends a frame to another member. It arrives once and in order, unless a later view reports a departure or a merge. May block, and
     * may throw if the frame cannot be sent.
     */
    void send(String member, byte[] frame);

    /** Leaves the cluster. */
    @Override
    void close();
}
