/**
 * Serves consumers on a network connection, whose buffers the broker cannot see. It owns each connection's unsettled deliveries and probes,
 * which the connection's monitor guards, and the turns of an endpoint's remote sessions, which the dispatch monitor guards. The connection's
 * monitor is taken first. It runs on the threads of the protocols and the cluster links, and a timer ends the wait for a probe.
 */
@NullMarked
package io.reprise.broker.engine.deliver.remote;

import org.jspecify.annotations.NullMarked;
