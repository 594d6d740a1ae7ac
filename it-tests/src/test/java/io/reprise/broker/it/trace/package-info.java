/** Tests of tracing with WildFly's OpenTelemetry subsystem. */
@NullMarked
package io.reprise.broker.it.trace;

import org.jspecify.annotations.NullMarked;
