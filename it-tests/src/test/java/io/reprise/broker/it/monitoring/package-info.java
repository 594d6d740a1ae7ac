/** Tests of the shipped alert rules and dashboard on a real Prometheus. */
@NullMarked
package io.reprise.broker.it.monitoring;

import org.jspecify.annotations.NullMarked;
