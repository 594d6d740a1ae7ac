/** The AMQP 1.0 listener. Its objects belong to their connection's event loop unless they say otherwise. */
@NullMarked
package io.reprise.broker.ra.amqp;

import org.jspecify.annotations.NullMarked;
