/** Live delivery: subjects, snapshots, history, live subscribers and direct messages. See docs/snapshots.md. */
@NullMarked
package io.reprise.broker.engine.live;

import org.jspecify.annotations.NullMarked;
