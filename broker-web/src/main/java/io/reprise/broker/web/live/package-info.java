/** The live HTTP API: publishing on subjects, their snapshots and history, and live streams. See docs/live-http.md. */
@NullMarked
package io.reprise.broker.web.live;

import org.jspecify.annotations.NullMarked;
