/** The Replay singleton: the replay log, the decisions of a replay, and the background tasks (feeders) that advance it. */
@NullMarked
package io.reprise.broker.engine.replay;

import org.jspecify.annotations.NullMarked;
