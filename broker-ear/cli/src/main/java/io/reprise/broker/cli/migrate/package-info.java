/** The move from Artemis: the offline check of a WildFly configuration and its applications, and the drain. */
@NullMarked
package io.reprise.broker.cli.migrate;

import org.jspecify.annotations.NullMarked;
