/** The broker's Prometheus metrics and traffic statistics. */
@NullMarked
package io.reprise.broker.engine.metrics;

import org.jspecify.annotations.NullMarked;
