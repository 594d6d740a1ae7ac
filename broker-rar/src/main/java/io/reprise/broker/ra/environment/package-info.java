/** The adapter's access to the server's threads, timers and transactions, to the engine, and to the health check. */
@NullMarked
package io.reprise.broker.ra.environment;

import org.jspecify.annotations.NullMarked;
