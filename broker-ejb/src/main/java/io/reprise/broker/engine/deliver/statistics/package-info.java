/** The counters and other values that describe an endpoint's delivery to administrators. */
@NullMarked
package io.reprise.broker.engine.deliver.statistics;

import org.jspecify.annotations.NullMarked;
