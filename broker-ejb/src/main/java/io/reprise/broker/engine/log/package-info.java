/** The content and binary format of log entries. */
@NullMarked
package io.reprise.broker.engine.log;

import org.jspecify.annotations.NullMarked;
