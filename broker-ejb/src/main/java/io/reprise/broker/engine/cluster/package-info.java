/** The contracts of a cluster: the transport between nodes, links to the owner of a VPN, and the services that use them. */
@NullMarked
package io.reprise.broker.engine.cluster;

import org.jspecify.annotations.NullMarked;
