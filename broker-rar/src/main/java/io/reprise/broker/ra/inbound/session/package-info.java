/**
 * Takes a flow's messages and calls the bean. {@code SessionDelivery} asks for a message, {@code TransactionRunner} runs its transaction, and {@code
 * BeanEndpoint} calls the container. A session runs on one delivery thread at a time, and holds none while it has no message.
 */
@NullMarked
package io.reprise.broker.ra.inbound.session;

import org.jspecify.annotations.NullMarked;
