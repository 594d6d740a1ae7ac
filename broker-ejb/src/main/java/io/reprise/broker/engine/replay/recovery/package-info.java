/** Recoveries: stopping an application's endpoints, redoing their work since a restore point, and judging the result. */
@NullMarked
package io.reprise.broker.engine.replay.recovery;

import org.jspecify.annotations.NullMarked;
