/** Restore points: where a backup stands in the log, the pauses that fix that position, and what was consumed since. */
@NullMarked
package io.reprise.broker.engine.replay.point;

import org.jspecify.annotations.NullMarked;
