/** Configuration, statistics and alarms of VPNs. */
@NullMarked
package io.reprise.broker.web.management.vpn;

import org.jspecify.annotations.NullMarked;
