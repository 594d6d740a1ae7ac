/** Receiving over HTTP: consumers that clients poll for messages and then settle them; see docs/http-messaging.md. */
@NullMarked
package io.reprise.broker.web.receive;

import org.jspecify.annotations.NullMarked;
