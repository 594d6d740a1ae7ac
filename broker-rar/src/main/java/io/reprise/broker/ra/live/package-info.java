/** Consumers and message-driven beans that subscribe to a topic without an endpoint. See docs/snapshots.md. */
@NullMarked
package io.reprise.broker.ra.live;

import org.jspecify.annotations.NullMarked;
