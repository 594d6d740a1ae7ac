/** The shared lifecycle of the Routing, Replay and Redelivery singletons, and their interfaces to the engine. */
@NullMarked
package io.reprise.broker.engine.feature;

import org.jspecify.annotations.NullMarked;
