/** Declares how a cluster node treats a call that it forwards to the owner of a VPN. Internal. */
@NullMarked
package io.reprise.broker.model.forwarding;

import org.jspecify.annotations.NullMarked;
