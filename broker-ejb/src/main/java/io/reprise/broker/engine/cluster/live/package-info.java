/**
 * Retained messages, live subscriptions (streams, which have no queue) and direct messages over a link between two nodes.
 *
 * <p>A stream's buffer stays at the owner, with its limits, conflation and access checks. The owner only signals that a stream is
 * ready, and the subscriber's thread fetches one bounded batch at a time. A stream ends with its link, and its subscriber then
 * recovers as it does after a restart.
 */
@NullMarked
package io.reprise.broker.engine.cluster.live;

import org.jspecify.annotations.NullMarked;
