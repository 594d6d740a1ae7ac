/** Moves stored messages between the server's Artemis and the default VPN; see docs/design/DRAIN.md. */
@NullMarked
package io.reprise.broker.ra.core.drain;

import org.jspecify.annotations.NullMarked;
