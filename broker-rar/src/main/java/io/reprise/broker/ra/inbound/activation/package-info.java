/**
 * The life cycle of a deployed bean: it waits, binds, pauses and stops, and reports its state. {@code ActivationLifecycle} owns all state that
 * changes. The container, administrators, timers and sessions send it events from their own threads, and binds run on the {@code WorkManager}.
 */
@NullMarked
package io.reprise.broker.ra.inbound.activation;

import org.jspecify.annotations.NullMarked;
