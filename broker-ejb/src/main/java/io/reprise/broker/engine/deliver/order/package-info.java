/** Chooses a session's next message: priorities, delays, partitions, groups, selectors and prefetch. */
@NullMarked
package io.reprise.broker.engine.deliver.order;

import org.jspecify.annotations.NullMarked;
