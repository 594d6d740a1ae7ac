/** Translates between AMQP 1.0 messages and stored messages. */
@NullMarked
package io.reprise.broker.ra.amqp.message;

import org.jspecify.annotations.NullMarked;
