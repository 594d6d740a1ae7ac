/** What the Routing, Replay and Redelivery singletons need from the engine, and their shared lifecycle. */
@NullMarked
package io.reprise.broker.engine.feature;

import org.jspecify.annotations.NullMarked;
