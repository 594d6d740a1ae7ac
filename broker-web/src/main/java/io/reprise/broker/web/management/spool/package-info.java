/** Configuration and subscriptions of queues, topic endpoints and the replay log. */
@NullMarked
package io.reprise.broker.web.management.spool;

import org.jspecify.annotations.NullMarked;
