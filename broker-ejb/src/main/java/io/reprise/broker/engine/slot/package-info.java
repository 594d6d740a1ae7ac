/** Slots: rows through which an application commits a work unit in its own database transaction [LOG.md L34-L36]. */
@NullMarked
package io.reprise.broker.engine.slot;

import org.jspecify.annotations.NullMarked;
