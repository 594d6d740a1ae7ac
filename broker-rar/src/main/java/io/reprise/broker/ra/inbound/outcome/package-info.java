/**
 * What became of a delivery, and the cause of a failure as the engine stores it. Immutable values and functions, for any thread.
 */
@NullMarked
package io.reprise.broker.ra.inbound.outcome;

import org.jspecify.annotations.NullMarked;
