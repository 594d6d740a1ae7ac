/**
 * Changes to a VPN's configuration. A change is prepared on a draft, validated as a whole, and written with one log
 * entry. Single-object changes and imports use the same steps.
 */
@NullMarked
package io.reprise.broker.engine.change;

import org.jspecify.annotations.NullMarked;
