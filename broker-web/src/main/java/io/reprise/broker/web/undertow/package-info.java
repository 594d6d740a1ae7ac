/** Undertow handlers that run before authentication, where no servlet filter can. */
@NullMarked
package io.reprise.broker.web.undertow;

import org.jspecify.annotations.NullMarked;
