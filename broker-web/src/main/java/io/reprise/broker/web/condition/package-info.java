/** Conditional requests with {@code If-Match} and {@code If-None-Match} [RFC 9110 §13]. */
@NullMarked
package io.reprise.broker.web.condition;

import org.jspecify.annotations.NullMarked;
