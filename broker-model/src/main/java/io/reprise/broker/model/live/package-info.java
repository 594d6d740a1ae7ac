/** Subscriptions without an endpoint, with retained messages, history and recovery. See docs/snapshots.md. */
@NullMarked
package io.reprise.broker.model.live;

import org.jspecify.annotations.NullMarked;
