/** Delivery to subscribers without an endpoint, with retained and recent messages. See docs/snapshots.md. */
@NullMarked
package io.reprise.broker.engine.live;

import org.jspecify.annotations.NullMarked;
