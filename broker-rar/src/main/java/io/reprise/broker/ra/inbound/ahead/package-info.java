/**
 * Lets a bean go on before its commits are on disk, within bounds [ADR 57]. {@code RunAhead} lists the ways of doing that. The session's thread
 * calls them. The committer reports the outcomes, and leaves whatever follows from those to the adapter's short tasks.
 */
@NullMarked
package io.reprise.broker.ra.inbound.ahead;

import org.jspecify.annotations.NullMarked;
