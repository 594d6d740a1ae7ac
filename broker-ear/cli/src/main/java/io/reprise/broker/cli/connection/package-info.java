/** The options that all commands share, saved contexts, and requests to the broker. */
@NullMarked
package io.reprise.broker.cli.connection;

import org.jspecify.annotations.NullMarked;
