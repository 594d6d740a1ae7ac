/** Metrics, liveness and readiness. See docs/monitoring.md. */
@NullMarked
package io.reprise.broker.web.health;

import org.jspecify.annotations.NullMarked;
