/** Who takes a VPN's quota and the server's heap, and who may take more when little is left [ADR 55]. */
@NullMarked
package io.reprise.broker.engine.room;

import org.jspecify.annotations.NullMarked;
