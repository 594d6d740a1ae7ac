/**
 * The index of the log, which finds a message's entry and knows which entries are still needed; see docs/design/ENGINE.md. The {@code
 * EntryIndex}'s monitor guards it. The commit thread adds and removes entries, background tasks record what they have scrubbed, and any
 * thread reads it. A lookup that must read rows does so without the monitor, and caches them. It does not depend on the rest of the VPN's state.
 */
@NullMarked
package io.reprise.broker.engine.state.index;

import org.jspecify.annotations.NullMarked;
