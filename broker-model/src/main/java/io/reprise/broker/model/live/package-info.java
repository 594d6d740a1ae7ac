/** Live subscriptions: direct and demoted messages, snapshots, history and recovery. See docs/snapshots.md. */
@NullMarked
package io.reprise.broker.model.live;

import org.jspecify.annotations.NullMarked;
