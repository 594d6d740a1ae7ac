/** REST delivery points, which post a queue's messages to a URL; see docs/webhooks.md. */
@NullMarked
package io.reprise.broker.web.push;

import org.jspecify.annotations.NullMarked;
