/**
 * Converts exceptions to HTTP responses: a SEMP envelope for the management API, and a problem document elsewhere. See
 * docs/errors.md.
 */
@NullMarked
package io.reprise.broker.web.error;

import org.jspecify.annotations.NullMarked;
