/** The Routing singleton: endpoints, subscriptions, and the decisions that route and store published messages. */
@NullMarked
package io.reprise.broker.engine.routing;

import org.jspecify.annotations.NullMarked;
