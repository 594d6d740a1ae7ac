/** Replays, and the contents and statistics of the replay log. */
@NullMarked
package io.reprise.broker.web.management.replay;

import org.jspecify.annotations.NullMarked;
