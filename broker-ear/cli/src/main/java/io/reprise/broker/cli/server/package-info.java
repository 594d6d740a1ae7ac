/** The installer, which sets up a WildFly server on this machine or removes the broker from it. */
@NullMarked
package io.reprise.broker.cli.server;

import org.jspecify.annotations.NullMarked;
