/** The SPI for the replay log and for replays; see docs/replay.md. */
@NullMarked
package io.reprise.broker.model.replay;

import org.jspecify.annotations.NullMarked;
