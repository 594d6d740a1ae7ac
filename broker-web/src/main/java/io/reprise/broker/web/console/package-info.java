/** Serves the web console and manages its sessions. The console itself is in {@code src/main/webapp/console}. */
@NullMarked
package io.reprise.broker.web.console;

import org.jspecify.annotations.NullMarked;
