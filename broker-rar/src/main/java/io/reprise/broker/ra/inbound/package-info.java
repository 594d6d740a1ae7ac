/**
 * Delivery to message-driven beans [JCA 2.1 §13]. This package has what the container and the adapter call: the activation spec, and {@link
 * io.reprise.broker.ra.inbound.InboundDelivery}, which activates and deactivates beans on the container's threads.
 *
 * <p>A bean takes the way {@code settings}, {@code destination}, {@code activation} and {@code binding}. A message then takes the way {@code
 * session}, {@code settlement} and {@code ahead}. {@code ArchitectureTest} has the order in which the packages may use each other.
 */
@NullMarked
package io.reprise.broker.ra.inbound;

import org.jspecify.annotations.NullMarked;
