/** Consumers on a node that does not own their VPN. {@code Linked} classes run on that node, and {@code Hosted} classes at the owner. */
@NullMarked
package io.reprise.broker.engine.cluster.delivery;

import org.jspecify.annotations.NullMarked;
