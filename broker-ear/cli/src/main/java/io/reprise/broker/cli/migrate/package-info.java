/** The offline check of a WildFly configuration and its applications before a move from Artemis. */
@NullMarked
package io.reprise.broker.cli.migrate;

import org.jspecify.annotations.NullMarked;
