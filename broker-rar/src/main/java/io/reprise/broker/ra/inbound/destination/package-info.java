/**
 * Turns a bean's settings and JNDI into its VPN and its queue or topic. Called by the deployment thread, and again at each bind and periodic
 * check, because a name can be bound later.
 */
@NullMarked
package io.reprise.broker.ra.inbound.destination;

import org.jspecify.annotations.NullMarked;
