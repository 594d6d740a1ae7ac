/** Tests of error responses. */
@NullMarked
package io.reprise.broker.web.error;

import org.jspecify.annotations.NullMarked;
