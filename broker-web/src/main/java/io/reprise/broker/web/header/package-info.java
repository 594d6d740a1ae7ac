/** The request headers that set the fields and properties of a message; see docs/http-messaging.md. */
@NullMarked
package io.reprise.broker.web.header;

import org.jspecify.annotations.NullMarked;
