/** Commands for queues, topic endpoints and their dead letters. */
@NullMarked
package io.reprise.broker.cli.endpoint;

import org.jspecify.annotations.NullMarked;
