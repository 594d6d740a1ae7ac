/** Dispatches messages to flows and sessions, and tracks the deliveries in flight. */
@NullMarked
package io.reprise.broker.engine.deliver;

import org.jspecify.annotations.NullMarked;
