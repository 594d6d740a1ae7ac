/** Request parsing for all HTTP APIs. Unknown parameters are rejected, and all errors are reported together. */
@NullMarked
package io.reprise.broker.web.request;

import org.jspecify.annotations.NullMarked;
