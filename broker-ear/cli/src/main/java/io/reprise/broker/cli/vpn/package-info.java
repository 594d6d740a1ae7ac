/** The commands that create VPNs and admit clients to them. */
@NullMarked
package io.reprise.broker.cli.vpn;

import org.jspecify.annotations.NullMarked;
