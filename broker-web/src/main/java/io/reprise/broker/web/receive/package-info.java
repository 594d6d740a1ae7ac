/** Receiving over HTTP: clients poll consumers and settle their messages; see docs/http-messaging.md. */
@NullMarked
package io.reprise.broker.web.receive;

import org.jspecify.annotations.NullMarked;
