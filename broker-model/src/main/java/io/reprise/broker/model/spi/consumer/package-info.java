/**
 * The consumer SPI that every protocol uses. It is internal: no public API type exposes it, and it may change in any release.
 *
 * <p>A consumer binds a {@link io.reprise.broker.model.spi.consumer.ConsumerFlow} and takes messages from its
 * {@link io.reprise.broker.model.spi.consumer.ConsumerSession}s. They are implemented for the local engine, for VPNs on other nodes, and
 * for subscriptions without a queue. The receiver classes drive any session, and run on the consumer's node.
 *
 * <p>A delivery has four outcomes: accept, release (not counted), fail (counted) and reject.
 */
@NullMarked
package io.reprise.broker.model.spi.consumer;

import org.jspecify.annotations.NullMarked;
