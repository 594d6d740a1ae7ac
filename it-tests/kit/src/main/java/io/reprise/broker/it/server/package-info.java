/** Configures, starts, stops and kills WildFly servers in child processes, and deploys to them. */
@NullMarked
package io.reprise.broker.it.server;

import org.jspecify.annotations.NullMarked;
