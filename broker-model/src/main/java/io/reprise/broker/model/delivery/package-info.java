/** Binding consumers to endpoints, and delivering messages to them. */
@NullMarked
package io.reprise.broker.model.delivery;

import org.jspecify.annotations.NullMarked;
