/** The Jakarta Messaging message types, and their conversion to and from stored messages. */
@NullMarked
package io.reprise.broker.ra.jms.message;

import org.jspecify.annotations.NullMarked;
