/**
 * The Redelivery singleton: consumer binding, attempt limits, back-off, expiry and dead-lettering.
 *
 * <p>{@code ConsumerPolicy} holds the rules. {@code ReturnOperation} applies them to a failed delivery, and {@code
 * DeadLetters} moves a message that has reached the limit.
 */
@NullMarked
package io.reprise.broker.engine.redelivery;

import org.jspecify.annotations.NullMarked;
