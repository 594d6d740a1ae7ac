/** The names, kinds and settings of queues and topic endpoints. */
@NullMarked
package io.reprise.broker.model.endpoint;

import org.jspecify.annotations.NullMarked;
