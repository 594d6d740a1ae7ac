/** Starts, monitors, stops, kills and pauses the child processes of tests and the launcher. */
@NullMarked
package io.reprise.broker.it.process;

import org.jspecify.annotations.NullMarked;
