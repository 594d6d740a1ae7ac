package io.reprise.broker.engine.owner;

import java.util.Set;

/** The cluster view, as the ownership code needs it. Thread-safe; no method blocks. */
public interface Membership {
    /** This node's transport address, which differs at every start. Called only while {@link #mayOwn} is true. */
    String address();

    /** The addresses of the admitted nodes in the view, including this one. */
    Set<String> members();

    /** False until this node has joined, and while it is refused. */
    boolean mayOwn();
}
