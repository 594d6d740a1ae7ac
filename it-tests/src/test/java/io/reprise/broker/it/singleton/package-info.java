/** Tests that inject the Routing, Replay and Redelivery singletons into an application. */
@NullMarked
package io.reprise.broker.it.singleton;

import org.jspecify.annotations.NullMarked;
