/** Assembles the broker and its VPNs, and manages their ownership, start, recovery and shutdown. */
@NullMarked
package io.reprise.broker.engine.vpn;

import org.jspecify.annotations.NullMarked;
