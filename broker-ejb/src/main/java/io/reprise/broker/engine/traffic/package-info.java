/** In-memory counters and rates of message traffic. */
@NullMarked
package io.reprise.broker.engine.traffic;

import org.jspecify.annotations.NullMarked;
