/** Reports how old a VPN's stored messages are, and what keeps them. */
@NullMarked
package io.reprise.broker.engine.retention;

import org.jspecify.annotations.NullMarked;
