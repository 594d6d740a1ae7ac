/** Browsing and acting on queued messages and snapshots. */
@NullMarked
package io.reprise.broker.web.management.message;

import org.jspecify.annotations.NullMarked;
