/** Delivery to message-driven beans: activations, sessions and the delivery protocol [JCA 2.1 §13]. */
@NullMarked
package io.reprise.broker.ra.inbound;

import org.jspecify.annotations.NullMarked;
