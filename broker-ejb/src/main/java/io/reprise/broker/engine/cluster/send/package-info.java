/** Work units and XA steps on their way to the owner of a VPN. */
@NullMarked
package io.reprise.broker.engine.cluster.send;

import org.jspecify.annotations.NullMarked;
