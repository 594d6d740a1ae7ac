/** Per-client statistics of a VPN, which the management API shows. */
@NullMarked
package io.reprise.broker.engine.client;

import org.jspecify.annotations.NullMarked;
