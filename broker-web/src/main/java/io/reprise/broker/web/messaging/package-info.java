/** Publishing over HTTP; see docs/http-messaging.md. */
@NullMarked
package io.reprise.broker.web.messaging;

import org.jspecify.annotations.NullMarked;
