/** Commands that print messages from a queue, a live subscription or a snapshot. */
@NullMarked
package io.reprise.broker.cli.receive;

import org.jspecify.annotations.NullMarked;
