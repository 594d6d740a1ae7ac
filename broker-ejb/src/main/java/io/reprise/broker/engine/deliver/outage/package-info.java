/**
 * Pauses a bean that keeps failing, and probes it until it works again [ADR 46]. It owns each bean's pause, its failed messages and the
 * times of its probes. The endpoint's dispatch monitor guards them. The commit thread reports removals, a session's thread reports its
 * failures and chooses its probes, and a timer ends the waits. An operator's call can resume a bean. A pause that an administrator begins
 * is not here: the adapter stops the bean's sessions for it.
 */
@NullMarked
package io.reprise.broker.engine.deliver.outage;

import org.jspecify.annotations.NullMarked;
