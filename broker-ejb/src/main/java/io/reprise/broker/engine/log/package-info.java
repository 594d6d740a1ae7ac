/** The content and binary format of log entries. An entry is one commit's row in {@code log_entry}, which records every change. */
@NullMarked
package io.reprise.broker.engine.log;

import org.jspecify.annotations.NullMarked;
