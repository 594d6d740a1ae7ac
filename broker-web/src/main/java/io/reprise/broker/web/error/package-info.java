/** Converts exceptions to SEMP envelopes or problem documents. See docs/reference/errors.md. */
@NullMarked
package io.reprise.broker.web.error;

import org.jspecify.annotations.NullMarked;
