/**
 * Changes to a VPN's configuration. A change is prepared on an overlay of the current configuration (a draft),
 * validated as a whole, and written in one commit. Single-object changes and imports use the same steps.
 */
@NullMarked
package io.reprise.broker.engine.change;

import org.jspecify.annotations.NullMarked;
