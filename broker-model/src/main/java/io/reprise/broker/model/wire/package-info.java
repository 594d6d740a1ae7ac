/** What management and metrics see of the AMQP and MQTT listeners. */
@NullMarked
package io.reprise.broker.model.wire;

import org.jspecify.annotations.NullMarked;
