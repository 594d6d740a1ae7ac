/** What management and metrics see of the AMQP and MQTT listeners. */
@NullMarked
package io.reprise.broker.model.spi.wire;

import org.jspecify.annotations.NullMarked;
