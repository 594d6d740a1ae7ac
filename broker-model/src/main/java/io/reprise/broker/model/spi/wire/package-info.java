/** The state of the AMQP and MQTT listeners, for management and metrics. */
@NullMarked
package io.reprise.broker.model.spi.wire;

import org.jspecify.annotations.NullMarked;
