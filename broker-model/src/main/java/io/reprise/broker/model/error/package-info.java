/** The error catalogue and the broker's exception. */
@NullMarked
package io.reprise.broker.model.error;

import org.jspecify.annotations.NullMarked;
