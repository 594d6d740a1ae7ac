/** Atomic units of publishes and acknowledgements, and their outcomes. */
@NullMarked
package io.reprise.broker.model.publish;

import org.jspecify.annotations.NullMarked;
