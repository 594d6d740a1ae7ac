/** Keeps a VPN with a damaged log manageable, and repairs the log. */
@NullMarked
package io.reprise.broker.engine.repair;

import org.jspecify.annotations.NullMarked;
