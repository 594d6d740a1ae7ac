/** The provider's implementation of a session: receiving, acknowledging, sending and transactions. */
@NullMarked
package io.reprise.broker.ra.jms.session;

import org.jspecify.annotations.NullMarked;
