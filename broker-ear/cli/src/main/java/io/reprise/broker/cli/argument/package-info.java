/** Parsers for the values that several commands take: counts, durations, times and log positions. */
@NullMarked
package io.reprise.broker.cli.argument;

import org.jspecify.annotations.NullMarked;
