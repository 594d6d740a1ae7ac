/**
 * Delivers the copies of a recovery, or of an ordered replay, in the order of their first consumption [LOG.md L45]. It owns that order, and
 * the batches that redo several transactions in one. The commit thread, the sessions and the replay's feeder change an endpoint's part under
 * its dispatch monitor. The {@link io.reprise.broker.engine.deliver.redo.RecoveryGate} spans several endpoints, and has no lock of its own.
 */
@NullMarked
package io.reprise.broker.engine.deliver.redo;

import org.jspecify.annotations.NullMarked;
