/** The settings of REST delivery points, which post a queue's messages to URLs. See docs/webhooks.md. */
@NullMarked
package io.reprise.broker.model.push;

import org.jspecify.annotations.NullMarked;
