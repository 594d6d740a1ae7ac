/** The in-memory state of a VPN, which is computed from its log, and the checkpoints and recovery of that state. */
@NullMarked
package io.reprise.broker.engine.state;

import org.jspecify.annotations.NullMarked;
