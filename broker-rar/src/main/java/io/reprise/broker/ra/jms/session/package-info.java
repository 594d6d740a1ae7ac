/** What a session does in the broker: receiving, acknowledging, sending and transactions. */
@NullMarked
package io.reprise.broker.ra.jms.session;

import org.jspecify.annotations.NullMarked;
