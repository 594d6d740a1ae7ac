/** What a command reads and shows: streams, tables, JSON fields, failures and exit codes. */
@NullMarked
package io.reprise.broker.cli.terminal;

import org.jspecify.annotations.NullMarked;
