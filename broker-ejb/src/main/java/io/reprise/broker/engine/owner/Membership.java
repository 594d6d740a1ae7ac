package io.reprise.broker.engine.owner;

import java.util.Set;

/** The cluster view, as the ownership code needs it. Thread-safe; no method blocks. */
public interface Membership {
    /** This node's transport address, which differs at every start. Called only while {@link #mayOwn} is true. */
    String address();

    /** The addresses of the admitted nodes in the view, including this one. */
    Set<String> members();

    /** Returns false until this node has joined the cluster, and while the cluster refuses it. */
    boolean mayOwn();
}
