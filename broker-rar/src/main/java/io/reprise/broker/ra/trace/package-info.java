/** Spans for the sends and bean deliveries of applications, if the server has the OpenTelemetry subsystem. */
@NullMarked
package io.reprise.broker.ra.trace;

import org.jspecify.annotations.NullMarked;
