/** The HTTP API for topics (subjects) without queues: publishing, last retained and recent messages, and streams. See docs/live-http.md. */
@NullMarked
package io.reprise.broker.web.live;

import org.jspecify.annotations.NullMarked;
