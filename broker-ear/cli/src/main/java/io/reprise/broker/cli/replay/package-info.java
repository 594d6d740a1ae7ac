/** Commands for replays and the replay log. */
@NullMarked
package io.reprise.broker.cli.replay;

import org.jspecify.annotations.NullMarked;
