/** Converts between messages and CloudEvents 1.0 in binary and structured mode. See docs/http-messaging.md. */
@NullMarked
package io.reprise.broker.web.cloudevents;

import org.jspecify.annotations.NullMarked;
