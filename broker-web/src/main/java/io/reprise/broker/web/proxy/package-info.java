/** The address under which a reverse proxy serves the web module. */
@NullMarked
package io.reprise.broker.web.proxy;

import org.jspecify.annotations.NullMarked;
