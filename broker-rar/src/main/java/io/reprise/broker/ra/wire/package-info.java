/** Infrastructure that the AMQP and MQTT listeners share: ports, TLS, login, threads and limits. */
@NullMarked
package io.reprise.broker.ra.wire;

import org.jspecify.annotations.NullMarked;
