/** The Redelivery singleton: consumer binding, attempt limits, back-off, expiry and dead-lettering. */
@NullMarked
package io.reprise.broker.engine.redelivery;

import org.jspecify.annotations.NullMarked;
