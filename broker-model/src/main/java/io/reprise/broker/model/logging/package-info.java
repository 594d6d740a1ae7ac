/** Logging for all modules. */
@NullMarked
package io.reprise.broker.model.logging;

import org.jspecify.annotations.NullMarked;
