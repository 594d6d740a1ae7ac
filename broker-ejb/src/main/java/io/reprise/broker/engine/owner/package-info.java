/** Ownership by heartbeat: which node owns each VPN, and when this node may take over. */
@NullMarked
package io.reprise.broker.engine.owner;

import org.jspecify.annotations.NullMarked;
