/** Addressing and statistics of queues and topic endpoints. */
@NullMarked
package io.reprise.broker.web.management.endpoint;

import org.jspecify.annotations.NullMarked;
