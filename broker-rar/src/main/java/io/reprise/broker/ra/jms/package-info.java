/**
 * The Jakarta Messaging API: the Qpid JMS client, connected to the broker's SPI in the same JVM (docs/adr/0002).
 * Nothing here needs a container, so it also runs in a plain JVM.
 */
@NullMarked
package io.reprise.broker.ra.jms;

import org.jspecify.annotations.NullMarked;
