/** Subscription matching: finds the endpoints that receive a topic. */
@NullMarked
package io.reprise.broker.engine.match;

import org.jspecify.annotations.NullMarked;
